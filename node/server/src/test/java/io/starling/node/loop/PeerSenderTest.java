package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.gossip.transport.PayloadWriter;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerMessageHandler;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.wire.ForwardCodec;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.ReplicaCodec;
import io.starling.node.wire.bundle.BundleReader;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.record.EncodedEntries;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded turns of a loop that sends to many peers over links that congest and recover. */
class PeerSenderTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final Links links = new Links();
  private final NodeLevel level = NodeLevel.inMemory(1);
  private final PeerSender sender = new PeerSender(links, tasks::add, level, () -> {});

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 2 * OutgoingBundles.OPEN_MAX})
  void whatWasAcceptedArrivesInOrderByTheEndOfTheTurn(int peers) {
    level.raise(2);
    SplittableRandom random = new SplittableRandom(peers);
    for (int turn = 0; turn < 100; turn++) {
      links.congested = random.nextInt(5) == 0;
      links.arrived.clear();
      Map<NodeId, List<Long>> accepted = new TreeMap<>();
      for (long id = 0; id < 200; id++) {
        NodeId to = new NodeId(0, random.nextInt(peers));
        if (send(to, id, random)) {
          accepted.computeIfAbsent(to, _ -> new ArrayList<>()).add(id);
        }
      }
      endTurn();
      assertEquals(accepted, links.arrived);
    }
    assertTrue(links.kinds.contains(PeerKind.BUNDLE));
  }

  @Test
  void bundlesOnlyAfterTheUpgradeIsFinalized() {
    for (int each = 1; each <= 2; each++) {
      level.raise(each);
      assertTrue(sender.send(new NodeId(0, 1), new ForwardMessage.Answer(1, Reply.OK)));
      assertTrue(sender.send(new NodeId(0, 1), new ReplicaMessage.Appended(2, 1, 1, true)));
      endTurn();
    }
    assertEquals(List.of(PeerKind.FORWARD, PeerKind.REPLICA, PeerKind.BUNDLE), links.kinds);
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 8"})
  void bundlesEntryRecordsAndArraysOnlyFromLevelThree(int current, byte appendType) {
    level.raise(current);
    Version version = new Version(1, 1);
    List<KeyedEntry> entries = List.of(new KeyedEntry(Key.of("k"), Entry.tombstone(version, 0)));
    Write write = new Write.Put(version, EncodedEntries.of(entries));

    assertTrue(sender.send(new NodeId(0, 1), new ReplicaMessage.Append(2, 1, write)));
    assertTrue(sender.send(new NodeId(0, 1), new ForwardMessage.Answer(1, Reply.array(Reply.NIL))));
    endTurn();

    assertEquals(appendType, links.firstBytes.getFirst());
    assertEquals(
        current == 2 ? List.of(PeerKind.BUNDLE, PeerKind.FORWARD) : List.of(PeerKind.BUNDLE),
        links.kinds);
  }

  private boolean send(NodeId to, long id, SplittableRandom random) {
    return switch (random.nextInt(20)) {
      case 0 -> sender.send(to, new ForwardMessage.NotServedHere(id));
      case 1 -> sender.send(to, new ReplicaMessage.ConfigurationWanted((int) id, 1));
      case 2, 3, 4 -> sender.send(to, new ReplicaMessage.Appended((int) id, 1, 1, true));
      default ->
          sender.send(
              to, new ForwardMessage.Answer(id, new Reply.Bulk(new byte[random.nextInt(13_000)])));
    };
  }

  private void endTurn() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Notes the id or segment of each message. Under congestion it refuses all but small ones. */
  private static final class Links implements PeerTransport {
    final Map<NodeId, List<Long>> arrived = new TreeMap<>();
    final List<Integer> kinds = new ArrayList<>();
    final List<Byte> firstBytes = new ArrayList<>();
    boolean congested;

    @Override
    public boolean send(NodeId to, int kind, ByteBuf payload) {
      byte[] bytes = ByteBufUtil.getBytes(payload);
      if (congested && bytes.length > 1024) {
        return false;
      }
      kinds.add(kind);
      firstBytes.add(bytes[0]);
      List<Long> ids = arrived.computeIfAbsent(to, _ -> new ArrayList<>());
      BundleReader.Receiver receiver =
          new BundleReader.Receiver() {
            @Override
            public void receive(ReplicaMessage message) {
              ids.add((long) message.segment());
            }

            @Override
            public void receive(ForwardMessage message) {
              ids.add(message.id());
            }
          };
      switch (kind) {
        case PeerKind.REPLICA -> receiver.receive(ReplicaCodec.decode(ByteBuffer.wrap(bytes)));
        case PeerKind.FORWARD -> receiver.receive(ForwardCodec.decode(ByteBuffer.wrap(bytes)));
        default -> BundleReader.read(bytes, bytes.length, receiver);
      }
      return true;
    }

    @Override
    public boolean send(NodeId to, int kind, PayloadWriter writer) {
      ByteBuf payload = Unpooled.buffer();
      writer.writeTo(payload);
      return send(to, kind, payload);
    }

    @Override
    public boolean isConnected(NodeId to) {
      return true;
    }

    @Override
    public boolean isUncongested(NodeId to) {
      return !congested;
    }

    @Override
    public void onMessage(int kind, PeerMessageHandler handler) {}

    @Override
    public void addListener(PeerListener listener) {}
  }
}
