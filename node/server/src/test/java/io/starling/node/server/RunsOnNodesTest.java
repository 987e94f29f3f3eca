package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.WireReply;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pipelines at the port of a whole node, with one event loop and with four. Inline commands never
 * form a run, so they show what the same requests do on their own.
 */
class RunsOnNodesTest {
  private static final Map<Integer, RealNode> NODES = new TreeMap<>();

  /** Those that have a shortcut, those that only form runs, and those that do not. */
  private static final List<String> REPEATED =
      List.of(
          "GET K",
          "get K",
          "SET K N",
          "SET K V",
          "SET K N NX",
          "SET K V GET",
          "SET K N EX 1000",
          "SETEX K 1000 N",
          "INCR K",
          "DECRBY K N",
          "DEL K",
          "EXISTS K",
          "MGET K",
          "STRLEN K",
          "TYPE K",
          "APPEND K N",
          "LPUSH K N",
          "HSET K f N",
          "MGET K K K",
          "EXISTS K K",
          "MSET K N K N",
          "LRANGE K 0 2");

  private static final List<String> BETWEEN =
      List.of(
          "PING",
          "SELECT 0",
          "SELECT 1",
          "HELLO 2",
          "HELLO 3",
          "GET",
          "CLIENT PAUSE 10",
          "DBSIZE",
          "SET K L",
          "AUTH default x",
          "AUTH limited x",
          "MULTI;Set k1 N;Get k1;Incr k2;EXEC",
          "MULTI;Get k1;Get K;Get k1;EXEC",
          "MULTI;SET k1 V;SET k1 N;DISCARD");

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    for (int loops : new int[] {1, 4}) {
      Map<Setting, String> settings =
          Map.of(
              Setting.LOOPS,
              Integer.toString(loops),
              Setting.SEGMENTS,
              "8",
              Setting.REPLICAS,
              "1",
              Setting.SLOWLOG_MAX_LEN,
              "10000");
      NODES.put(loops, RealNode.found(data.resolve("loops-" + loops), settings));
    }
    for (RealNode node : NODES.values()) {
      node.awaitReady(1);
      try (LineClient admin = new LineClient(node.port())) {
        assertEquals("OK", admin.call("ACL SETUSER limited on nopass +@all -decrby ~k* %R~r*"));
      }
    }
  }

  @AfterAll
  static void stop() {
    NODES.values().forEach(RealNode::close);
  }

  /** With a threshold of 0 each call is in the slow log; otherwise calls are counted together. */
  @ParameterizedTest
  @CsvSource({"1, 0, 1", "1, -1, 2", "4, 0, 3", "4, -1, 4"})
  void aPipelineDoesWhatItsRequestsDoOneByOne(int loops, int slowMicros, long seed)
      throws IOException {
    List<String> lines = randomLines(new Random(seed));

    List<String> alone = play(NODES.get(loops), slowMicros, lines, /* pipelined= */ false);
    List<String> pipelined = play(NODES.get(loops), slowMicros, lines, /* pipelined= */ true);

    for (int i = 0; i < alone.size(); i++) {
      assertEquals(alone.get(i), pipelined.get(i), "line " + i);
    }
    assertEquals(alone.size(), pipelined.size());
    assertTrue(alone.stream().anyMatch(line -> line.startsWith("errorstat_NOPERM")));
  }

  private static List<String> randomLines(Random random) {
    List<String> templates = new ArrayList<>(List.of("AUTH limited x"));
    while (templates.size() < 700) {
      String repeated = REPEATED.get(random.nextInt(REPEATED.size()));
      templates.addAll(
          Collections.nCopies(1 + random.nextInt(random.nextInt(15) == 0 ? 90 : 8), repeated));
      if (random.nextInt(3) == 0) {
        templates.addAll(List.of(BETWEEN.get(random.nextInt(BETWEEN.size())).split(";", -1)));
      }
    }
    templates.addAll(List.of("AUTH default x", "HELLO 2"));
    return templates.stream()
        .map(line ->
            Stream.of(line.split(" ", -1))
                .map(word -> filled(word, random))
                .collect(Collectors.joining(" ")))
        .toList();
  }

  /** The limited user may not write the keys with r, and not even read those with x. */
  private static String filled(String word, Random random) {
    return switch (word) {
      case "K" -> "kkkkkkkkkkrx".charAt(random.nextInt(12)) + Integer.toString(random.nextInt(20));
      case "N" -> Integer.toString(random.nextInt(100));
      case "V" -> "v".repeat(1 + random.nextInt(1 << random.nextInt(13)));
      case "L" -> "v".repeat(20_000);
      default -> word;
    };
  }

  /** Each request with its reply, and then what the node has counted and logged. */
  private static List<String> play(
      RealNode node, int slowMicros, List<String> lines, boolean pipelined) throws IOException {
    List<String> seen = new ArrayList<>();
    try (LineClient client = new LineClient(node.port())) {
      for (String reset :
          List.of(
              "FLUSHALL",
              "CONFIG SET slowlog-log-slower-than " + slowMicros,
              "ACL LOG RESET",
              "CONFIG RESETSTAT",
              "SLOWLOG RESET")) {
        assertEquals("OK", client.call(reset));
      }
      if (pipelined) {
        client.sendAsArrays(lines);
      }
      for (String line : lines) {
        if (!pipelined) {
          client.send(line);
        }
        WireReply reply = client.readTyped();
        // HELLO tells the number of the connection.
        seen.add(line + " -> " + (line.startsWith("HELLO") ? reply.type() : reply));
      }
      seen.addAll(statistics(client));
      seen.addAll(logs(client));
    }
    return seen;
  }

  private static List<String> statistics(LineClient client) throws IOException {
    return client
        .call("INFO commandstats errorstats stats")
        .lines()
        .filter(line -> line.matches("(cmdstat_|errorstat_|keyspace_|total_commands|acl_).*"))
        .map(line -> line.replaceAll("usec[a-z_]*=[0-9.]+", ""))
        .toList();
  }

  private static List<String> logs(LineClient client) throws IOException {
    List<String> entries = new ArrayList<>();
    client.send("SLOWLOG GET -1", "ACL LOG 1000");
    client.readTyped().items().forEach(entry -> entries.add("slow " + entry.items().get(3)));
    // The commands of a transaction are logged when it has run, which may be before earlier
    // replies.
    entries.sort(Comparator.comparing(entry -> entry.matches("(?s)slow ...\"[A-Z][a-z].*")));
    // The count, reason, context, object and user.
    client.readTyped().items().forEach(it -> entries.add("denied " + it.items().subList(0, 10)));
    return entries;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aKeyPatternDeniesOneRequestInTheMiddleOfARun(int loops) throws IOException {
    try (LineClient client = connect(loops)) {
      expect(
          client,
          "AUTH limited x;SET k1 a;SET k2 b;SET r1 c;SET k3 d;GET k1;GET r1;GET x1;GET k3",
          "OK;OK;OK;NOPERM;OK;a;$;NOPERM;d");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void clientReplyMutesExactlyItsRequests(int loops) throws IOException {
    try (LineClient client = connect(loops)) {
      expect(
          client,
          "INCR n;INCR n;CLIENT REPLY SKIP;INCR n;INCR n;INCR n;CLIENT REPLY OFF;INCR n;INCR n;"
              + "CLIENT REPLY ON;INCR n;INCR n",
          "1;2;4;5;OK;8;9");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aMonitorSeesEveryRequestAndMayNotSendAnyItself(int loops) throws IOException {
    try (LineClient monitor = connect(loops);
        LineClient client = connect(loops)) {
      expect(monitor, "INCR m;INCR m;MONITOR;INCR m;INCR m", "1;2;OK;ERR;ERR");

      expect(client, "INCR a;INCR b;INCR c", "1;1;1");

      for (String key : List.of("a", "b", "c")) {
        String line = monitor.read();
        assertTrue(line.endsWith("\"INCR\" \"" + key + '"'), line);
      }
      expect(monitor, "QUIT", "OK");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aSubscriberMayNotRunCommandsButHearsOfThoseOfOthers(int loops) throws IOException {
    try (LineClient subscriber = connect(loops);
        LineClient client = connect(loops)) {
      expect(
          subscriber,
          "INCR s;INCR s;SUBSCRIBE __keyspace@0__:n;INCR s;INCR s",
          "1;2;subscribe;ERR;ERR");
      expect(client, "CONFIG SET notify-keyspace-events KA", "OK");

      expect(client, "SET n 1;SET n 2;INCR n;DEL n", "OK;OK;3;1");

      for (String event : List.of("set", "set", "incrby", "del")) {
        assertEquals("message __keyspace@0__:n " + event, subscriber.read());
      }
      expect(client, "CONFIG SET notify-keyspace-events \"\"", "OK");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aLiveImportRefusesTheWritesOfRuns(int loops) throws IOException {
    String hold = "CONFIG SET import-hold \"%s importer " + System.currentTimeMillis() + '"';
    try (LineClient importer = connect(loops);
        LineClient client = connect(loops)) {
      expect(importer, "CLIENT SETNAME importer;" + hold.formatted("begin"), "OK;OK");
      expect(importer, "INCR n;INCR n", "1;2");
      expect(client, "GET n;GET n;INCR n;INCR n;GET n", "2;2;ERR;ERR;2");

      expect(importer, hold.formatted("end"), "OK");

      expect(client, "INCR n;INCR n", "3;4");
    }
  }

  /** Its window is open, so that its runs are not cut short. */
  private static LineClient connect(int loops) throws IOException {
    LineClient client = new LineClient(NODES.get(loops).port());
    expect(client, "GET unset;".repeat(30) + "FLUSHALL", "$;".repeat(30) + "OK");
    return client;
  }

  /** Sends a pipeline, and compares the first word of each reply. */
  private static void expect(LineClient client, String requests, String replies)
      throws IOException {
    client.sendAsArrays(List.of(requests.split(";", -1)));
    List<String> expected = List.of(replies.split(";", -1));
    List<String> seen = new ArrayList<>();
    while (seen.size() < expected.size()) {
      seen.add(client.read().split(" ", -1)[0]);
    }
    assertEquals(expected, seen);
  }
}
