package io.starling.chaos.fuzz;

import io.scalecube.cluster.transport.api.Message;
import io.starling.antientropy.stream.CorruptFrameException;
import io.starling.antientropy.stream.FrameCodec;
import io.starling.antientropy.sync.MalformedSyncMessageException;
import io.starling.antientropy.sync.SyncCodec;
import io.starling.gossip.agreement.AgreementCodec;
import io.starling.gossip.assignment.AssignmentCodec;
import io.starling.gossip.membership.EnvelopeMessageCodec;
import io.starling.gossip.membership.RecodedMember;
import io.starling.gossip.status.StatusCodec;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.snapshot.SnapshotCodec;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.wire.CallCodec;
import io.starling.node.wire.CatalogCodec;
import io.starling.node.wire.CoAccessCodec;
import io.starling.node.wire.EventCodec;
import io.starling.node.wire.ForwardCodec;
import io.starling.node.wire.HistoryMessageCodec;
import io.starling.node.wire.LeaseCodec;
import io.starling.node.wire.MigrationCodec;
import io.starling.node.wire.PubSubCodec;
import io.starling.node.wire.ReplicaCodec;
import io.starling.node.wire.WakeUpCodec;
import io.starling.node.wire.bundle.BundleReader;
import io.starling.node.wire.bundle.BundleWriter;
import io.starling.storage.id.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Every decoder of what another node says, as a function from bytes to bytes. */
enum PeerDecoder {
  AGREEMENT,
  REPLICA,
  RECORD,
  LEASE,
  FORWARD,
  SYNC,
  FRAME,
  STATUS,
  ASSIGNMENT,
  MEMBERSHIP,
  FACTS,
  MIGRATION,
  EVENT,
  HISTORY,
  MEMBER,
  CO_ACCESS,
  WAKE_UP,
  SNAPSHOT,
  PUBSUB,
  CATALOG,
  CALL,
  STEP,
  LOCKED,
  BUNDLE;

  /** What the message in these bytes is written as; null if there is none and it was refused. */
  byte @Nullable [] recoded(byte[] bytes) {
    try {
      return decodeAndEncode(bytes);
    } catch (IllegalArgumentException
        | MalformedSyncMessageException
        | CorruptFrameException
        | RefusedException
        | IOException refused) {
      return null;
    }
  }

  /** The exceptions named, and illegal arguments, are how a decoder refuses. */
  private byte[] decodeAndEncode(byte[] bytes)
      throws MalformedSyncMessageException, CorruptFrameException, IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return switch (this) {
      case AGREEMENT -> AgreementCodec.encode(AgreementCodec.decode(buffer));
      case REPLICA -> ReplicaCodec.toProto(ReplicaCodec.decode(buffer)).toByteArray();
      case RECORD -> ReplicaCodec.encode(ReplicaCodec.decodeRecord(bytes));
      case LEASE -> LeaseCodec.toProto(LeaseCodec.decode(buffer)).toByteArray();
      case FORWARD -> ForwardCodec.toProto(ForwardCodec.decode(buffer)).toByteArray();
      case BUNDLE -> recodeBundle(bytes);
      case MIGRATION -> MigrationCodec.encode(MigrationCodec.decode(bytes));
      case SYNC -> SyncCodec.encode(SyncCodec.decode(bytes));
      case FRAME -> FrameCodec.encode(FrameCodec.decode(bytes));
      case STATUS -> StatusCodec.encode(StatusCodec.decode(bytes));
      case ASSIGNMENT -> AssignmentCodec.encode(AssignmentCodec.decode(bytes));
      case MEMBERSHIP -> membership(bytes);
      case EVENT -> EventCodec.encode(EventCodec.decode(bytes));
      case HISTORY -> HistoryMessageCodec.encode(HistoryMessageCodec.decode(bytes));
      case CALL -> CallCodec.encode(CallCodec.decode(bytes));
      case CO_ACCESS -> CoAccessCodec.encode(CoAccessCodec.decode(bytes));
      case CATALOG -> CatalogCodec.encode(CatalogCodec.decode(bytes));
      case WAKE_UP -> WakeUpCodec.encode(WakeUpCodec.decode(buffer));
      case SNAPSHOT -> SnapshotCodec.decode(buffer).toByteArray();
      case PUBSUB -> PubSubCodec.encode(PubSubCodec.decode(buffer));
      case STEP -> Steps.parse(Step.parser(), bytes).toByteArray();
      case LOCKED -> Steps.parse(Locked.parser(), bytes).toByteArray();
      case MEMBER -> RecodedMember.of(bytes);
      case FACTS -> ClusterMetadata.decode(buffer).encode();
    };
  }

  private static byte[] membership(byte[] bytes) throws IOException {
    EnvelopeMessageCodec codec = new EnvelopeMessageCodec();
    Message message = codec.deserialize(new ByteArrayInputStream(bytes));
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    codec.serialize(message, encoded);
    return encoded.toByteArray();
  }

  /** Leaves out what the writer would not put into one bundle. */
  private static byte[] recodeBundle(byte[] bytes) {
    BundleWriter writer = new BundleWriter(() -> FeatureLevel.LATEST);
    BundleReader.read(
        bytes,
        bytes.length,
        new BundleReader.Receiver() {
          @Override
          public void receive(ReplicaMessage message) {
            boolean _ = !writer.isFull() && writer.add(message);
          }

          @Override
          public void receive(ForwardMessage message) {
            boolean _ = !writer.isFull() && writer.add(message);
          }
        });
    return Arrays.copyOf(writer.bytes(), writer.length());
  }
}
