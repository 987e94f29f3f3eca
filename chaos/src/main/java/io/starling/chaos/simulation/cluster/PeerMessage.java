package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.assignment.AssignmentMessage;
import io.starling.gossip.lineage.LineageTable;
import io.starling.gossip.status.StatusMessage;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.ping.PingMessage;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.routing.ForwardMessage;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** What goes from one node to another. */
public sealed interface PeerMessage {
  /** Says what it is, and what it says if that is one of a few things. */
  default void tell(Consumer<Object> listener) {
    switch (this) {
      case Agreement agreement -> listener.accept(agreement.message());
      case Lease lease -> listener.accept(lease.message());
      case Replication replication -> tell(replication.message(), listener);
      case Migration migration -> {
        listener.accept(migration.message());
        if (migration.message() instanceof Declined declined) {
          listener.accept(declined.reason());
        }
      }
      case Forwarding forwarding -> listener.accept(forwarding.message());
      case Assignment assignment -> {}
      case Status status -> {}
      case Membership membership -> {}
      case WakeUp wakeUp -> {}
      case Notice notice -> {}
      case PubSub pubSub -> {}
      case Probe probe -> {}
      case Ping ping -> {}
      case Lineages table -> {}
    }
  }

  private static void tell(ReplicaMessage message, Consumer<Object> listener) {
    listener.accept(message);
    if (message instanceof Sync sync) {
      listener.accept(sync.step());
      if (sync.step() instanceof SyncAbort abort) {
        listener.accept(abort.reason());
      }
    } else if (message instanceof AppendRefused refused) {
      listener.accept(refused.shortage());
    } else if (message instanceof LearnerReport report) {
      listener.accept(report.state());
    }
  }

  record Agreement(AgreementMessage message) implements PeerMessage {}

  record Replication(ReplicaMessage message) implements PeerMessage {}

  record Lease(LeaseMessage message) implements PeerMessage {}

  record Migration(MigrationMessage message) implements PeerMessage {}

  record Forwarding(ForwardMessage message) implements PeerMessage {}

  record Assignment(AssignmentMessage message) implements PeerMessage {}

  record Status(StatusMessage message) implements PeerMessage {}

  /** What ScaleCube says. */
  @SuppressWarnings("ArrayRecordComponent")
  record Membership(byte[] payload) implements PeerMessage {}

  /** Has a blocked client of the receiver try again. */
  record WakeUp(long number) implements PeerMessage {}

  record Notice(ChangeNotice notice) implements PeerMessage {}

  record PubSub(PubSubMessage message) implements PeerMessage {}

  /** Stands for what membership sends: the sender is there, and has just heard these nodes. */
  record Probe(List<NodeId> heard) implements PeerMessage {}

  record Ping(PingMessage message) implements PeerMessage {}

  record Lineages(LineageTable table) implements PeerMessage {}
}
