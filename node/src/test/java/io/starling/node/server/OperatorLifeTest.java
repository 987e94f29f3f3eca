package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.CommandContribution;
import io.starling.node.settings.Setting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Nodes that come and go, as an operator sees and steers it. */
@Tag("long")
class OperatorLifeTest {
  private static final Map<Setting, String> QUICK =
      Map.of(Setting.GRACE, "2s", Setting.PROBATION, "1s");

  @TempDir private Path data;
  private final StringWriter out = new StringWriter();

  private int run(RealNode node, String name, String... more) {
    out.getBuffer().setLength(0);
    CommandLine command =
        new CommandLine(
                ServiceLoader.load(CommandContribution.class).stream()
                    .flatMap(each -> each.get().commands().stream())
                    .filter(each -> new CommandLine(each).getCommandName().equals(name))
                    .findFirst()
                    .orElseThrow())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .setExecutionExceptionHandler((failure, line, parsed) -> {
              out.append(failure.getMessage());
              return 1;
            });
    return command.execute(
        Stream.concat(Stream.of("--admin", node.admin().toString()), Arrays.stream(more))
            .toArray(String[]::new));
  }

  /** On a busy machine leases run out, and what becomes of a write is not known at once. */
  private static void write(Jedis client) {
    for (int left = 20; left > 0; left--) {
      try {
        client.set("k", "v");
        return;
      } catch (JedisDataException unknown) {
        assertTrue(left > 1, unknown::toString);
      }
    }
  }

  private static NodeReport seen(RealNode node, StatusReport status) {
    return status.nodes().stream()
        .filter(each -> each.adminPort() == node.admin().port())
        .findFirst()
        .orElseThrow();
  }

  private static String idOf(RealNode node, RealNode from) throws InterruptedException {
    return seen(node, from.await(report -> true)).id().substring(0, 8);
  }

  @Test
  void aNodeIsDrainedByForceAndItsSegmentsGrowAgain() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), QUICK);
        RealNode second = first.join(data.resolve("2"), QUICK);
        Jedis client = first.client()) {
      try (RealNode third = first.join(data.resolve("3"), QUICK)) {
        third.awaitReady(3);
        write(client);
        String id = idOf(third, first);
        assertEquals(1, run(second, "drain", id), out::toString);
        assertTrue(out.toString().contains("only 2 other nodes are available"), out::toString);
        assertEquals(0, run(second, "drain", id, "--force"), out::toString);
        assertTrue(out.toString().contains(id + " is drained: it may be stopped"), out::toString);
        assertEquals("v", client.get("k"));
      }
      try (RealNode again = first.join(data.resolve("3"), QUICK)) { // the same data, on other ports
        first.await(report ->
            report.nodes().size() == 3 && seen(again, report).health() == NodeHealth.DRAINED);
        String id = idOf(again, first);
        assertEquals(0, run(first, "drain", id, "--undo"), out::toString);
        again.awaitReady(3);
        assertEquals(1, run(first, "drain", "00000000"), out::toString);
        assertTrue(out.toString().contains("0 running nodes match"), out::toString);
        assertEquals("v", client.get("k"));
      }
    }
  }

  @Test
  void aStartWithoutKeepDrainCancelsTheDrainForGood() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.REPLICAS, "1"))) {
      try (RealNode second = first.join(data.resolve("2"), QUICK)) {
        first.await(report -> report.nodes().size() == 2);
        second.await(StatusReport::ready);
        assertEquals(0, run(first, "drain", idOf(second, first)), out::toString);
      }
      for (String keeps : List.of("no", "yes")) {
        try (RealNode again = first.join(data.resolve("2"), Map.of(Setting.KEEP_DRAIN, keeps))) {
          again.await(report -> report.ready() && seen(again, report).health() == NodeHealth.ALIVE);
        }
      }
    }
  }

  @Test
  void theLastNodeThatStaysIsNotDrained() throws Exception {
    try (RealNode only = RealNode.found(data, Map.of(Setting.REPLICAS, "1"))) {
      only.awaitReady(1);
      assertEquals(1, run(only, "drain", idOf(only, only), "--force"), out::toString);
      assertTrue(out.toString().contains("no other node can take"), out::toString);
    }
  }

  @Test
  void aNodeThatDiedIsReplacedAndForgottenAndComesBack() throws Exception {
    Map<Setting, String> more = Map.of(Setting.PROBATION, "1s");
    try (RealNode first = RealNode.found(data.resolve("1"), more);
        RealNode third = first.join(data.resolve("3"), more)) {
      RealNode second = first.join(data.resolve("2"), more);
      second.awaitReady(3);
      try (RealNode fourth = first.join(data.resolve("4"), more)) {
        first.await(report -> report.nodes().size() == 4);
        dieAndBeForgotten(first, second, third);
        fourth.awaitReady(3);
        try (RealNode back = second.restart()) {
          back.awaitReady(4);
          fourth.awaitReady(4);
        }
      }
    }
  }

  private void dieAndBeForgotten(RealNode first, RealNode second, RealNode third) throws Exception {
    String id = idOf(second, first);
    assertEquals(1, run(first, "forget", id), out::toString);
    assertTrue(out.toString().contains("is still running"), out::toString);
    second.close();
    first.await(report -> report.away().size() == 1);
    assertEquals(0, run(first, "forget", id), out::toString);
    assertTrue(out.toString().contains(id + " is forgotten"), out::toString);
    first.await(report -> report.away().isEmpty() && report.totals().underReplicated() == 0);
    third.awaitReady(3);
  }

  @Test
  void aPauseOfMovesAndItsReasonOutlastARestart() throws Exception {
    RealNode only = RealNode.found(data.resolve("1"), Map.of(Setting.REPLICAS, "1"));
    only.awaitReady(1);
    assertEquals(0, run(only, "pause-moves"), out::toString);
    only.await(OperatorLifeTest::pauses);
    assertEquals(0, run(only, "explain", "2"), out::toString);
    assertTrue(out.toString().contains("No balancing move starts now"), out::toString);
    assertTrue(out.toString().contains("moves are paused"), out::toString);
    only.close();
    try (RealNode again = only.restart()) {
      again.await(OperatorLifeTest::pauses);
      assertEquals(0, run(again, "decisions"), out::toString);
      long told = out.toString().lines().filter(line -> line.endsWith("are paused")).count();
      assertEquals(2, told, () -> "by the operator, and at the start: " + out);
      assertEquals(0, run(again, "resume-moves"), out::toString);
      again.await(report -> !pauses(report));
    }
  }

  private static boolean pauses(StatusReport report) {
    return report.nodes().get(0).load().moveTotals().paused();
  }

  @Test
  void everyNodeSaysWhatItWouldShed() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of());
        RealNode second = first.join(data.resolve("2"), Map.of());
        RealNode third = first.join(data.resolve("3"), Map.of())) {
      third.awaitReady(3);
      first.await(report -> run(second, "plan") == 0);
      assertTrue(out.toString().startsWith("NODE"), out::toString);
      assertEquals(0, run(first, "explain", "2"), out::toString);
      assertTrue(out.toString().contains("Candidates"), out::toString);
      out.toString().lines().forEach(line -> assertTrue(line.length() <= 80, line));
    }
  }
}
