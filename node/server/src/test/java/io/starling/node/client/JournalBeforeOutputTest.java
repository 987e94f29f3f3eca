package io.starling.node.client;

import static io.starling.node.client.RawClient.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.connection.PortMode;
import io.starling.node.client.limits.ClientParameters;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ParameterTable;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.loop.NodeLoop;
import io.starling.node.routing.Levels;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.settings.ClusterPortSettings;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nothing that shows a write leaves a loop before its journal record is written, or kill -9 could
 * lose an acknowledged write. Messages are checked in the thread that sends them. Replies are
 * checked on a node without peers, where nothing else would write the journal.
 */
class JournalBeforeOutputTest {
  private static final NodeId FIRST = new NodeId(0, 1);
  private static final NodeId SECOND = new NodeId(0, 2);

  /** One segment on each of four loops. */
  private static final int SEGMENTS = 4;

  /** Too large for a run and for a bundle. */
  private static final int LARGE = 13_000;

  @TempDir private Path directory;
  private final List<JournalledLoops> nodes = new ArrayList<>();
  private int values;

  @AfterEach
  void stop() {
    nodes.forEach(JournalledLoops::close);
    nodes.forEach(node -> assertEquals(List.of(), node.faults));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void repliesToClients(int loops) throws IOException {
    JournalledLoops node = alone(loops);
    try (ClientPorts ports = portsOf(node);
        RawClient client =
            new RawClient(
                ports.bind(
                    new ClientListener(
                        PortMode.PLAIN, InetAddress.getLoopbackAddress(), 0, /* tls= */ null)))) {
      for (int segment = 0; segment < SEGMENTS; segment++) {
        String key = keyOf(segment);
        String inRun = newValue(0);
        client.exchange(request("SET", key, inRun), "+OK\r\n");
        assertTrue(node.isJournalled(Words.bytes(inRun)), "a run for segment " + segment);
        String single = newValue(0);
        client.exchange("SET " + key + " " + single + "\r\n", "+OK\r\n");
        assertTrue(node.isJournalled(Words.bytes(single)), "a request for segment " + segment);
      }
    }
  }

  /** The reply is looked at where it arrives, before that thread could write anything. */
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void repliesToOtherLoopsAndThreads(int loops) throws Exception {
    JournalledLoops node = alone(loops);
    for (int segment = 0; segment < SEGMENTS; segment++) {
      List<Executor> askers = new ArrayList<>(List.of(Runnable::run));
      if (loops > 1) {
        askers.add(node.loops.of(segment + 1)::run);
      }
      for (Executor asker : askers) {
        for (boolean asRun : new boolean[] {true, false}) {
          assertTrue(set(node, asker, segment, newValue(0), asRun), "segment " + segment);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void publishedMessages(int loops) throws Exception {
    JournalledLoops node = alone(loops);
    node.notifies = true;

    writeEverySegment(node, 0);

    assertEquals(Set.of("publication"), node.outputs);
  }

  /** Level 1 has no bundles. */
  @ParameterizedTest
  @CsvSource({"1, 3", "4, 3", "1, 2", "4, 1"})
  void appendsAndAcknowledgements(int loops, int level) throws Exception {
    pair(loops, level, List.of(FIRST, SECOND));

    writeEverySegment(nodes.getFirst(), 0);
    writeEverySegment(nodes.getFirst(), LARGE);

    String small = "message " + (level == 1 ? PeerKind.REPLICA : PeerKind.BUNDLE);
    nodes.forEach(node -> assertTrue(node.outputs.contains(small), node.outputs.toString()));
    assertTrue(nodes.getFirst().outputs.contains("message " + PeerKind.REPLICA));
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "4, 3", "4, 1"})
  void answersToForwards(int loops, int level) throws Exception {
    pair(loops, level, List.of(FIRST));

    writeEverySegment(nodes.getLast(), 0);

    Set<String> outputs = nodes.getFirst().outputs;
    String answer = "message " + (level == 1 ? PeerKind.FORWARD : PeerKind.BUNDLE);
    assertTrue(outputs.contains(answer), outputs.toString());
  }

  private JournalledLoops alone(int loops) {
    JournalledLoops node = add(FIRST, loops, FeatureLevel.LATEST);
    node.start(null, segment -> List.of(FIRST));
    return node;
  }

  private void pair(int loops, int level, List<NodeId> members) {
    JournalledLoops first = add(FIRST, loops, level);
    JournalledLoops second = add(SECOND, loops, level);
    second.start(first, segment -> members);
    first.start(second, segment -> members);
  }

  private JournalledLoops add(NodeId id, int loops, int level) {
    nodes.add(new JournalledLoops(id, directory.resolve(id.toHex()), loops, level));
    return nodes.getLast();
  }

  /** From the loop of each segment, so that no reply to another thread writes the journal. */
  private void writeEverySegment(JournalledLoops node, int padding) throws Exception {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      NodeLoop loop = node.loops.of(segment);
      boolean unused = set(node, loop::run, segment, newValue(padding), /* asRun= */ padding == 0);
      unused = set(node, loop::run, segment, newValue(0), /* asRun= */ false);
    }
  }

  /** Returns whether the value was in the node's journal when the reply came. */
  private static boolean set(
      JournalledLoops node, Executor asker, int segment, String value, boolean asRun)
      throws Exception {
    List<byte[]> call = Words.of("SET", keyOf(segment), value);
    RequestRun run =
        RequestRun.pack(
            CommandTable.forSegment(call),
            new RequestRun.Origin(Levels.DEFAULT, 1, ClientContext.DEFAULT),
            List.of(call),
            index -> segment);
    CompletableFuture<Boolean> journalled = new CompletableFuture<>();
    RunReceiver receiver = answered -> journalled.complete(node.isJournalled(Words.bytes(value)));
    asker.execute(() -> {
      if (asRun) {
        node.loops.router().submit(run, receiver);
      } else {
        node.loops.router().submit(run.request(0), new RunReceiver.One(receiver, run, 0));
      }
    });
    boolean result = journalled.get(20, TimeUnit.SECONDS);
    assertEquals(Reply.OK, run.reply(0));
    return result;
  }

  private String newValue(int padding) {
    return "value-" + ++values + "." + "x".repeat(padding);
  }

  private static String keyOf(int segment) {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "key" + number)
        .filter(key -> JournalledLoops.LAYOUT.segmentOfKey(Words.bytes(key)) == segment)
        .findFirst()
        .orElseThrow();
  }

  private static ClientPorts portsOf(JournalledLoops node) {
    FakeNode facts = new FakeNode();
    AtomicReference<ConnectionSettings> settings =
        new AtomicReference<>(
            ConnectionSettings.of(TestPort.LIMITS, Credentials.OPEN, true, Levels.DEFAULT));
    LocalLoop calling =
        new LocalLoop() {
          @Override
          public void writeJournal() {
            node.loops.writeJournal();
          }

          @Override
          public void takeWaiting() {
            node.loops.takeWaiting();
          }
        };
    return new ClientPorts(
        new CommandStatistics(InstantSource.system(), System::nanoTime),
        new ServedNode(
            node.level,
            node.loops.router(),
            calling,
            facts.across(),
            facts,
            facts,
            new ParameterTable(ClientParameters.of(settings)),
            node.metrics,
            new MemoryBudget(1L << 30, new RequestMemory(1 << 28)),
            new ClusterPortSettings(ClusterPortSettings.ReplicaListing.AUTO, Duration.ZERO, false),
            List.of()),
        node.threads,
        settings::get,
        new Random(7));
  }
}
