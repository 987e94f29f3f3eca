package io.starling.node.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.wire.bundle.BundleReader;
import io.starling.node.wire.bundle.BundleWriter;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** A bundle carries the same messages as the Protobuf codecs, by whose output they are compared. */
class BundleCodecTest {
  @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
  void readsWhatWasAddedInOrder(@ForAll("messages") List<Object> messages) {
    BundleWriter writer = new BundleWriter(() -> FeatureLevel.LATEST);
    List<Object> added = fill(writer, messages);
    assertEquals(added, read(Arrays.copyOf(writer.bytes(), writer.length())));
  }

  @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
  void refusesDamageInOneWayOnly(@ForAll("messages") List<Object> messages, @ForAll long seed) {
    BundleWriter writer = new BundleWriter(() -> FeatureLevel.LATEST);
    assertTrue(writer.add(forward(ClientContext.DEFAULT, 3)));
    List<Object> _ = fill(writer, messages);
    byte[] damaged = Hostile.damaged(Arrays.copyOf(writer.bytes(), writer.length()), seed);
    Hostile.decodeOrRefuse(damaged, same -> read(damaged));
  }

  @Example
  void keepsDatabaseAndUser() {
    for (ClientContext context :
        List.of(
            ClientContext.DEFAULT, new ClientContext(9, "default"), new ClientContext(0, "zoë"))) {
      BundleWriter writer = new BundleWriter(() -> FeatureLevel.LATEST);
      ForwardMessage message = forward(context, 3);
      assertTrue(writer.add(message));
      assertEquals(
          List.of(ForwardCodec.toProto(message)),
          read(Arrays.copyOf(writer.bytes(), writer.length())));
    }
  }

  @Example
  void hasRoomForTheLargestMessageUntilItIsFull() {
    BundleWriter writer = new BundleWriter(() -> FeatureLevel.LATEST);
    assertFalse(writer.add(forward(ClientContext.DEFAULT, 13 << 10)));
    assertEquals(0, writer.length());
    for (int first = 0; first < 12_000; first += 7) {
      writer.clear();
      assertTrue(writer.add(forward(ClientContext.DEFAULT, first)));
      while (!writer.isFull()) {
        assertTrue(writer.add(new ForwardMessage.Answer(1, new Reply.Bulk(new byte[12 << 10]))));
      }
    }
  }

  private static ForwardMessage forward(ClientContext context, int length) {
    return new ForwardMessage.Forward(
        -5, new SegmentRequest(300, List.of(new byte[length]), Levels.DEFAULT, 77).in(context));
  }

  private static List<Object> fill(BundleWriter writer, List<Object> messages) {
    List<Object> added = new ArrayList<>();
    for (Object each : messages) {
      if (each instanceof ReplicaMessage message && writer.add(message)) {
        added.add(ReplicaCodec.toProto(message));
      } else if (each instanceof ForwardMessage message && writer.add(message)) {
        added.add(ForwardCodec.toProto(message));
      }
    }
    return added;
  }

  private static List<Object> read(byte[] bytes) {
    List<Object> read = new ArrayList<>();
    BundleReader.read(
        bytes,
        bytes.length,
        new BundleReader.Receiver() {
          @Override
          public void receive(ReplicaMessage message) {
            read.add(ReplicaCodec.toProto(message));
          }

          @Override
          public void receive(ForwardMessage message) {
            read.add(ForwardCodec.toProto(message));
          }
        });
    return read;
  }

  private static ReplicaMessage inEpochOfItsWrite(ReplicaMessage message) {
    return message instanceof ReplicaMessage.Append append
        ? new ReplicaMessage.Append(
            append.segment(), append.write().version().epoch(), append.write())
        : message;
  }

  @Provide
  Arbitrary<List<Object>> messages() {
    return Arbitraries.<Object>oneOf(
            List.of(
                WireSamples.appendsAndAnswers(),
                WireSamples.appendsAndAnswers().map(BundleCodecTest::inEpochOfItsWrite),
                WireSamples.forwardMessages()))
        .list()
        .ofMaxSize(20);
  }
}
