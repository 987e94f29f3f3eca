package io.starling.chaos.simulation.planted;

import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;

/** What can be wrong with the way in which configurations are decided. */
final class BrokenAgreement {
  private BrokenAgreement() {}

  /** Promises and acceptances are gone when the process ends. */
  static final class Forgets extends ForwardingOutput {
    Forgets(ShardOutput real) {
      super(real);
    }

    @Override
    public void persist(SegmentRecord record, Runnable then) {
      super.persist(new SegmentRecord(ChainState.of(record.chain().known()), record.marks()), then);
    }
  }

  /** What is to be on disk first is said at once. */
  static final class SpeaksBeforeTheDisk extends ForwardingOutput {
    SpeaksBeforeTheDisk(ShardOutput real) {
      super(real);
    }

    @Override
    public void persist(SegmentRecord record, Runnable then) {
      super.persist(record, () -> {});
      then.run();
    }
  }

  /** The wish of a proposer is told as a decision. */
  static final class DecidesAlone extends ForwardingOutput {
    DecidesAlone(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, AgreementMessage message) {
      super.send(to, message instanceof Propose proposal ? new Decided(proposal.value()) : message);
    }
  }

  /** An epoch that was only learned counts as noted before it is. */
  static final class KeepsEpochsInMind extends ForwardingOutput {
    KeepsEpochsInMind(ShardOutput real) {
      super(real);
    }

    @Override
    public void persist(SegmentRecord record, Runnable then) {
      if (record.chain().isWedged()) {
        super.persist(record, then);
      } else {
        super.persist(record, () -> {});
        then.run();
      }
    }
  }

  /** Of the members that are asked for their vote in round 0, the last one is asked for another. */
  static final class ChangesItsMind extends ForwardingOutput {
    ChangesItsMind(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, AgreementMessage message) {
      boolean isLast =
          message instanceof Propose asked && asked.known().members().getLast().equals(to);
      super.send(to, isLast && message instanceof Propose proposal ? changed(proposal) : message);
    }

    private static Propose changed(Propose proposal) {
      Configuration known = proposal.known();
      return proposal.ballot().round() > 0
          ? proposal
          : new Propose(known, proposal.ballot(), known.withPrimary(known.members().getLast()));
    }
  }
}
