package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.PeerMessage;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.gossip.agreement.AgreementMessage.Prepare;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.storage.id.NodeId;

/** What can be wrong with what nodes tell each other. */
final class BrokenNews {
  private BrokenNews() {}

  /** Assignment maps are not compared. */
  static final class KeepsDecisions implements Sabotage {
    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      return message instanceof PeerMessage.Assignment;
    }
  }

  /** Only the one who moved a segment knows that it is to be left alone. */
  static final class KeepsMoves implements Sabotage {
    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      return message instanceof PeerMessage.Migration migration
          && migration.message() instanceof Moved;
    }
  }

  /** Whoever asks for promises in a second round is not heard. */
  static final class LosesSecondAttempts implements Sabotage {
    @Override
    public boolean loses(NodeId to, PeerMessage message) {
      return message instanceof PeerMessage.Agreement agreement
          && agreement.message() instanceof Prepare prepare
          && prepare.ballot().round() > 1;
    }
  }
}
