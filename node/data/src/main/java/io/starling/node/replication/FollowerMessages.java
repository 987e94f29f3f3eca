package io.starling.node.replication;

import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.AppendWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.node.replication.protocol.ReplicaMessage.BarrierReached;
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.KeysUsed;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport.State;
import io.starling.node.replication.protocol.ReplicaMessage.MemoryFull;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.storage.id.NodeId;

/** Routes the messages that a primary gets from other replicas to the parts that handle them. */
final class FollowerMessages {
  /** The messages that concern the primary as a whole. */
  interface Listener {
    /** A synchronisation has taken a step, so a majority may be in sync now. */
    void syncAdvanced();

    /** A replica has answered the request for a damaged entry. */
    void entryReceived(NodeId from, EntryReply reply);
  }

  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final WriteStream stream;
  private final LeaderSync sync;
  private final LaggingReplicas lagging;
  private final Handover handover;
  private final FollowerReadValidator confirmations;
  private final LeaseRenewalPolicy renewal;
  private final Listener listener;

  FollowerMessages(
      ReplicaContext context,
      ProgressTracker followers,
      WriteStream stream,
      LeaderSync sync,
      LaggingReplicas lagging,
      Handover handover,
      FollowerReadValidator confirmations,
      LeaseRenewalPolicy renewal,
      Listener listener) {
    this.context = context;
    this.followers = followers;
    this.stream = stream;
    this.sync = sync;
    this.lagging = lagging;
    this.handover = handover;
    this.confirmations = confirmations;
    this.renewal = renewal;
    this.listener = listener;
  }

  void receive(NodeId from, ReplicaMessage message) {
    FollowerProgress follower = followers.find(from);
    if (message instanceof LearnerReport report) {
      handover.reported(from, report);
    } else if (message instanceof VersionsWanted wanted) {
      confirmations.wanted(from, wanted, follower != null && follower.isInSync());
    } else if (message instanceof KeysUsed(int segment, _, var reads, var sketchPart)) {
      context.eviction().useReported(segment, reads, sketchPart, context.nanos());
    }
    if (follower == null) {
      return;
    }
    follower.hear();
    switch (message) {
      case Appended appended -> {
        stream.appended(follower, appended);
        lagging.distrustIf(!appended.counts(), follower);
        handover.goOn();
      }
      case AppendWanted wanted -> stream.delivery().sendWhole(follower, wanted.sequence());
      case AppendRefused refused -> follower.refused(refused.sequence(), refused.shortage());
      case MemoryFull full -> context.peers().reported(from, Shortage.MEMORY);
      case Sync step -> {
        sync.receive(follower, step.step());
        listener.syncAdvanced();
      }
      case EvictionWanted wanted -> {
        // A replica that is behind may still hold what was evicted long ago.
        if (follower.isInSync() && !follower.isLearner()) {
          context.eviction().requested(from, wanted.bytes(), context.nanos());
        }
      }
      case BarrierReached reached -> follower.barrierReached(reached.sequence());
      case CopySummary summary -> {
        sync.answered(follower, summary);
        if (!summary.suspect()) {
          renewal.memberAnswered();
        }
        lagging.distrustIf(summary.suspect(), follower);
      }
      case LearnerReport report -> {
        boolean lacks = report.state() == State.EMPTY || report.state() == State.LOADING;
        lagging.distrustIf(follower.isLearner() && lacks, follower);
      }
      case PresenceReply reply -> {
        follower.lossProbe().answered(reply, context.nanos());
        handover.present(from, reply);
        handover.goOn();
      }
      case EntryReply reply -> listener.entryReceived(from, reply);
      case EntryWanted ignored -> {}
      case PresenceWanted ignored -> {}
      case VersionsWanted confirmed -> {}
      case KeysUsed noted -> {}
      case VersionsReply ignored -> {}
      case Stage ignored -> {}
      case NowOpen ignored -> {}
      case Departing answered -> {}
      case DepartureNoted ignored -> {}
      case Release ignored -> {}
      case Append ignored -> {}
      case AppendDelta ignored -> {}
      case Gather ignored -> {}
      case Barrier ignored -> {}
      case ConfigurationWanted answered -> {}
    }
    stream.advance();
  }
}
