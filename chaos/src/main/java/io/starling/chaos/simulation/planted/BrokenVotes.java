package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.PeerMessage;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.AgreementMessage.Prepare;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** What can be wrong with whom a majority is made of. */
final class BrokenVotes {
  private BrokenVotes() {}

  /** Who takes the word of one node for that of another, and so has to know who there is. */
  abstract static class Confusion implements Sabotage {
    private final TreeMap<Integer, Configuration> known = new TreeMap<>();

    /** For whom the receiver of an acknowledgement takes its sender. */
    abstract NodeId taken(NodeId from, NodeId to, Configuration present);

    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      if (message instanceof PeerMessage.Agreement agreement
          && agreement.message() instanceof Decided decided) {
        known.merge(
            decided.segment(),
            decided.configuration(),
            (one, other) -> one.epoch() > other.epoch() ? one : other);
      }
      return false;
    }

    @Override
    public NodeId sender(NodeId from, NodeId to, PeerMessage message) {
      if (message instanceof PeerMessage.Replication replication
          && replication.message() instanceof Appended appended) {
        Configuration present = known.get(appended.segment());
        return present == null || !present.hasMember(to) ? from : taken(from, to, present);
      }
      return from;
    }
  }

  /** What a learner acknowledges passes for the word of a member. */
  static final class OfLearners extends Confusion {
    @Override
    NodeId taken(NodeId from, NodeId to, Configuration present) {
      return present.hasMember(from)
          ? from
          : present.othersThan(to).stream().findFirst().orElse(from);
    }
  }

  /** Members acknowledge in each other's name: majorities are right, but not who is in them. */
  static final class InTheNameOfAnother extends Confusion {
    @Override
    NodeId taken(NodeId from, NodeId to, Configuration present) {
      return present.hasMember(from)
          ? present.othersThan(to).stream().filter(it -> !it.equals(from)).findFirst().orElse(from)
          : from;
    }
  }

  /** Whoever is asked for a promise, even in vain, lends nothing of that segment for a while. */
  static final class OfTheDistracted implements Sabotage {
    private static final int ANSWERS = 12;

    private final TreeMap<NodeId, TreeMap<Integer, Integer>> distracted = new TreeMap<>();

    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      if (message instanceof PeerMessage.Agreement agreement
          && agreement.message() instanceof Prepare prepare) {
        distracted.computeIfAbsent(to, _ -> new TreeMap<>()).put(prepare.segment(), ANSWERS);
      }
      return false;
    }

    @Override
    public ShardOutput outputs(NodeId self, ShardOutput real) {
      return new ForwardingOutput(real) {
        @Override
        public void send(NodeId to, LeaseMessage message) {
          super.send(to, message instanceof LeaseAnswer answer ? refusing(self, answer) : message);
        }
      };
    }

    private LeaseAnswer refusing(NodeId self, LeaseAnswer answer) {
      TreeMap<Integer, Integer> asked = distracted.getOrDefault(self, new TreeMap<>());
      TreeSet<Integer> refused = new TreeSet<>(answer.refused());
      for (int segment : List.copyOf(asked.keySet())) {
        refused.add(segment);
        asked.computeIfPresent(segment, (_, left) -> left > 1 ? left - 1 : null);
      }
      return new LeaseAnswer(
          answer.nonce(), answer.loop(), answer.loopCount(), new ArrayList<>(refused));
    }
  }
}
