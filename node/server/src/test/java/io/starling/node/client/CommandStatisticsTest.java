package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.keyspace.KeyspaceCommands;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.settings.LatencySettings;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The counters of INFO. The expected hits and misses are those of Redis 7.0.15. */
class CommandStatisticsTest {
  private final TestPort port = new TestPort();

  @AfterEach
  void close() {
    port.close();
  }

  /** Sends one pipeline and returns all replies. */
  private String run(PortMode mode, String... commands) throws IOException {
    try (RawClient client = port.connect(mode)) {
      client.send(String.join("\r\n", commands) + "\r\nQUIT\r\n");
      return client.readToEnd();
    }
  }

  private String run(String... commands) throws IOException {
    return run(PortMode.PLAIN, commands);
  }

  private static void assertLines(String text, String... patterns) {
    for (String pattern : patterns) {
      assertTrue(text.lines().anyMatch(line -> line.matches(pattern)), pattern + " in " + text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET k,1,0",
    "GET x,0,1",
    "SET k v,0,0",
    "SET k v NX,0,0",
    "SET k v EX 9 GET,1,0",
    "SET x get,0,0",
    "GETSET x 1,0,1",
    "GETEX k,1,0",
    "GETDEL k,1,0",
    "INCR k,0,0",
    "DEL k,0,0",
    "EXISTS k k x,2,1",
    "TOUCH x,0,1",
    "TYPE k,1,0",
    "TYPE x,0,1",
    "TTL k,1,0",
    "PEXPIRETIME x,0,1",
    "MGET k x y z,1,3",
    "MEMORY USAGE k,0,0"
  })
  void countsHitsAndMisses(String command, int hits, int misses) throws IOException {
    assertLines(
        run("SET k 1", command, "INFO stats"),
        "keyspace_hits:" + hits,
        "keyspace_misses:" + misses);
  }

  @Test
  void separatesCallsRejectionsAndFailures() throws IOException {
    assertLines(
        run(
            "SET k v",
            "GET k",
            "INCR k",
            "GET k",
            "GET",
            "NOSUCH",
            "MSETNX a 1 b 2",
            "CLIENT ID",
            "INFO all"),
        "cmdstat_get:calls=2,usec=[1-9].*,rejected_calls=1,failed_calls=0",
        "cmdstat_incr:calls=1,.*,rejected_calls=0,failed_calls=1",
        "cmdstat_msetnx:calls=0,.*,rejected_calls=1,failed_calls=0",
        "cmdstat_client\\|id:calls=1,.*",
        "errorstat_ERR:count=3",
        "errorstat_CLUSTERDOWN:count=1",
        "total_error_replies:4",
        "latency_percentiles_usec_get:p50=[0-9.]+,p99=[0-9.]+,p99.9=[0-9.]+",
        "run_id:[0-9a-f]{40}");
    assertFalse(run("INFO").contains("cmdstat_"));
  }

  @Test
  void resetsEveryCounter() throws IOException {
    assertLines(run("GET k", "GET", "INFO"), "expired_keys:3", "evicted_keys:4");
    String after = run("CONFIG RESETSTAT", "INFO all");
    assertLines(after, "keyspace_misses:0", "expired_keys:0", "evicted_keys:0");
    assertFalse(after.contains("_get:") || after.contains("errorstat_"), after);
    assertLines(run("GET k", "CONFIG RESETSTAT", "GET k", "INFO all"), "cmdstat_get:calls=1,.*");
  }

  @Test
  void keyspaceHasTheScopeOfDbsizeOnEachPort() throws IOException {
    port.node.placements =
        segment -> new SegmentPlacement(1, FakeNode.OTHER, List.of(FakeNode.OTHER));
    assertLines(
        run("SET a 1 PX 100", "SET b 1 PX 300", "SET c 1", "INFO", "DBSIZE"),
        "db0:keys=3,expires=2,avg_ttl=200",
        "keyspace_segments_estimated:0",
        ":3");
    assertEquals(
        "$12\r\n# Keyspace\r\n\r\n:0\r\n+OK\r\n", run(PortMode.CLUSTER, "INFO keyspace", "DBSIZE"));
  }

  @Test
  void estimatesSilentSegmentsAndDoesNotPileUpRequests() throws IOException {
    assertLines(run("SET a 1 PX 500", "INFO"), "db0:keys=1,.*");
    port.node.holdsBack = true;
    for (int i = 0; i < 2; i++) {
      // The last answer had one key, and the local copy of another segment has five.
      assertLines(
          run("INFO"), "db0:keys=6,expires=2,avg_ttl=500", "keyspace_segments_estimated:16");
      port.inLoop(() -> assertEquals(16, port.node.heldBackCount()));
    }
    port.node.holdsBack = false;
    port.inLoop(port.node::letGo);
    assertLines(run("INFO"), "db0:keys=1,.*", "keyspace_segments_estimated:0");
  }

  @Test
  void countsKeysOnPrimariesOfAnEarlierRelease() throws IOException {
    port.node.answer =
        request ->
            Arguments.text(request.arguments().getFirst()).equals(KeyspaceCommands.SEGMENT_STATS)
                ? CommandErrors.unknownCommand(request.arguments())
                : port.node.evaluate(request);
    assertLines(run("MSET a 1 b 2", "INFO"), "db0:keys=2,.*", "keyspace_segments_estimated:0");
    port.inLoop(() ->
        assertEquals(
            2 * 16, port.node.requests.stream().filter(SegmentRequest::isMonitoring).count()));
  }

  @Test
  void slowLogTruncatesArgumentsAndKeepsTheNewest() throws IOException {
    String log =
        run(
            "CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 2",
            "CLIENT SETNAME app",
            "SET k " + "v".repeat(130),
            "DEL" + " k".repeat(40),
            "SLOWLOG GET -1");
    assertLines(
        log,
        "\\*2",
        "\\*32",
        "v{128}... \\(2 more bytes\\)",
        "... \\(10 more arguments\\)",
        "app",
        "127.0.0.1:\\d+");
    assertTrue(log.indexOf("DEL") < log.indexOf("SET"), log);
    assertLines(run("CONFIG SET slowlog-log-slower-than -1", "SLOWLOG RESET", "SLOWLOG LEN"), ":0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AUTH hunter2",
        "AUTH default hunter2",
        "AUTH a b hunter2",
        "HELLO 3 SETNAME n AUTH default hunter2",
        "HELLO 3 AUTH setname hunter2",
        "HELLO AUTH hunter2",
        "HELLO 3 hunter2",
        "CONFIG SET timeout 0 REQUIREPASS hunter2",
        "CONFIG SET secret my hunter2"
      })
  void slowLogHidesPasswords(String command) throws IOException {
    run("CONFIG SET slowlog-log-slower-than 0", command, "ACL SETUSER u >hunter2");
    String log = run("SLOWLOG GET");
    assertTrue(log.contains("(redacted)") && !log.contains("hunter2"), log);
  }

  @Test
  void reportsTheDelayOfAWrongPasswordAsASpike() throws IOException {
    assertLines(run("LATENCY DOCTOR", "LATENCY LATEST"), ".* is off.*", "\\*0");
    run("CONFIG SET latency-monitor-threshold 50", "AUTH nobody x");
    assertLines(run("LATENCY LATEST"), "\\*4", "fast-command");
    assertLines(run("LATENCY HISTORY fast-command"), "\\*2", ":\\d{10}");
    assertLines(
        run("HELLO 3", "LATENCY GRAPH fast-command", "LATENCY DOCTOR"),
        "=\\d+",
        "txt:fast-command - high .*",
        ".*fast-command: \\d latency spikes.*");
    assertLines(
        run("HELLO 3", "LATENCY HISTOGRAM AUTH config nosuch"),
        "%2",
        "auth",
        "config\\|set",
        "histogram_usec");
    assertLines(
        run(
            "CONFIG SET latency-monitor-threshold 0",
            "LATENCY RESET fast-command x",
            "LATENCY GRAPH fast-command"),
        ":1",
        "-ERR No samples available for event 'fast-command'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slowlog-max-len -1",
        "slowlog-max-len x",
        "latency-tracking 1",
        "latency-tracking-info-percentiles 101",
        "latency-tracking-info-percentiles NaN"
      })
  void aBadParameterChangesNothing(String parameter) throws IOException {
    assertLines(
        run("CONFIG SET slowlog-log-slower-than 5 " + parameter), "-ERR CONFIG SET failed.*");
    assertEquals(LatencySettings.DEFAULT, port.settings.get().latency());
  }

  @Test
  void answersRoleAndHelp() throws IOException {
    assertEquals("*3\r\n$6\r\nmaster\r\n:0\r\n*0\r\n+OK\r\n", run("ROLE"));
    assertLines(run("SLOWLOG HELP", "LATENCY HELP"), "\\+LEN", "\\+GRAPH <event>");
  }

  @Test
  void infoStaysOutOfTheLatencyThatControlsMoves() throws IOException {
    assertLines(run("INFO", "INFO all"), "cmdstat_info:calls=1,.*");
    port.inLoop(
        () -> assertEquals(1, Arrays.stream(port.metrics.latencyCounts()).sum(), "only QUIT"));
  }
}
