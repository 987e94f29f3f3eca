package io.starling.chaos.simulation.planted;

import io.starling.antientropy.sync.SyncMessage.SyncEqual;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.antientropy.sync.SyncMessage.SyncLeaves;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport.State;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;
import java.util.TreeMap;

/**
 * Who was sent a part of a stream says, when the next one begins, that it has everything: that it
 * is equal, that it may become a member, and that it still has its copy when it is asked.
 */
final class BrokenStreams implements Sabotage {
  private final TreeMap<Integer, NodeId> believedWhole = new TreeMap<>();
  private final TreeMap<Integer, Stage> lastStages = new TreeMap<>();
  private final TreeMap<Integer, PresenceWanted> calls = new TreeMap<>();

  @Override
  public ShardOutput outputs(NodeId self, ShardOutput real) {
    return new Believer(self, real);
  }

  private final class Believer extends ForwardingOutput {
    private final NodeId self;
    private final TreeMap<Integer, Long> begun = new TreeMap<>();

    Believer(NodeId self, ShardOutput real) {
      super(real);
      this.self = self;
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      switch (message) {
        case Sync sync -> super.send(to, resumed(sync));
        case LearnerReport report when believes(self, report.segment()) -> claim(to, report);
        case Stage stage -> {
          lastStages.put(stage.segment(), stage);
          super.send(to, stage);
        }
        case PresenceWanted call when believes(to, call.segment()) -> {
          calls.put(call.segment(), call);
          Stage last = lastStages.get(call.segment());
          super.send(to, last == null ? call : asking(last));
        }
        default -> super.send(to, message);
      }
    }

    /** What makes a learner speak at once. */
    private static Stage asking(Stage last) {
      return new Stage(last.segment(), last.epoch(), last.term(), /* durably= */ true);
    }

    private boolean believes(NodeId node, int segment) {
      return node.equals(believedWhole.get(segment));
    }

    private void claim(NodeId to, LearnerReport report) {
      int segment = report.segment();
      super.send(to, new LearnerReport(segment, report.epoch(), report.term(), State.STAGED));
      PresenceWanted call = calls.remove(segment);
      if (call != null) {
        super.send(to, new PresenceReply(segment, call.epoch(), call.number()));
      }
    }

    private Sync resumed(Sync sync) {
      int segment = sync.segment();
      switch (sync.step()) {
        case SyncFrameReceived part -> begun.put(segment, part.syncId());
        case SyncEqual whole -> {
          begun.remove(segment);
          believedWhole.remove(segment, self);
        }
        case SyncLeaves leaves -> {
          Long before = begun.remove(segment);
          if (before != null && before != leaves.syncId()) {
            believedWhole.put(segment, self);
            return new Sync(segment, sync.epoch(), new SyncEqual(leaves.syncId(), leaves.round()));
          }
        }
        default -> {}
      }
      return sync;
    }
  }
}
