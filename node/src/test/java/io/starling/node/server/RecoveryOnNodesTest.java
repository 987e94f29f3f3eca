package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.RecoveryApi;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.run.OperatorCommands;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** Lost segment files and a lost majority, on real disks and ports. */
@Tag("long")
final class RecoveryOnNodesTest {
  private static final int KEYS = 100;

  @TempDir private Path data;

  @Test
  void missingAndQuarantinedSegmentsStayClosedUntilAcceptedAndKeepRestoredFiles(
      @TempDir Path backup) throws Exception {
    RealNode first = RealNode.found(data, Map.of());
    try (first) {
      first.await(StatusReport::ready);
      fill(first);
    }
    Path original = fileOf("00000");
    Path saved = Files.move(original, backup.resolve("saved"));
    Files.writeString(fileOf("00001"), "garbage".repeat(5000));
    first.restart().close();
    Files.delete(fileOf("00000"));
    Files.move(saved, original);

    try (RealNode node = first.restart();
        Jedis client = node.client()) {
      node.awaitPage("/readyz", page -> page.contains("2 segments (0, 1) lost all copies"));
      assertRuns(1, "segment 1 lost all copies", node, "verify");
      assertRuns(2, "Add --yes", node, "accept-loss", "--all");
      assertRuns(2, "Give a NODE", node, "accept-loss", "--yes");
      assertRuns(2, "combined", node, "accept-loss", "--yes", "--all", "--segment", "0");
      assertThrows(
          IOException.class,
          () -> new AdminClient(node.admin()).act("accept-loss", Map.of("segment", "all"), null));
      assertRuns(0, "1 segment (0)", node, "accept-loss", "--yes", "--segment", "0");
      node.awaitPage("/readyz", page -> page.contains("1 segment (1) lost all copies"));
      assertRuns(0, "1 segment (1)", node, "accept-loss", "--yes", "--all");
      node.await(StatusReport::ready);
      SegmentLayout layout = new SegmentLayout(4);
      for (int i = 0; i < KEYS; i++) {
        boolean kept = layout.segmentOfKey(("k" + i).getBytes(UTF_8)) != 1;
        assertEquals(kept ? "v" + i : null, client.get("k" + i));
      }
    }
  }

  @Test
  void theSurvivorReopensAndALaterNodeRefusesTheLostOnesAfterARestart() throws Exception {
    try (RealNode survivor = RealNode.found(data.resolve("1"), Map.of());
        RealNode second = survivor.join(data.resolve("2"), Map.of());
        RealNode third = survivor.join(data.resolve("3"), Map.of())) {
      String one = second.awaitReady(3).nodeId();
      String other = third.awaitReady(3).nodeId();
      fill(survivor);
      assertRuns(0, "0 different", survivor, "verify");
      assertRuns(1, "is alive", survivor, "recover", "--yes", one, other);
      List.of(second, third).forEach(RealNode::close);
      survivor.await(report -> report.nodes().size() == 1);
      assertRuns(1, "nothing was changed", survivor, "recover", one, other);
      assertRuns(
          1, "run the command again", survivor, "recover", "--yes", "--timeout=0", one, other);
      assertRuns(0, "All segments are open", survivor, "recover", "--yes", one, other);
      try (Jedis client = survivor.client()) {
        assertEquals(KEYS, client.dbSize());
      }
      refusedByALaterNode(survivor, one, data.resolve("2"));
    }
  }

  private void refusedByALaterNode(RealNode survivor, String lost, Path lostData) throws Exception {
    RealNode later = survivor.join(data.resolve("4"), Map.of());
    try (later) {
      later.awaitAnswer(RecoveryApi.SURVEY, Map.of(), answer -> answer.contains(lost));
      later.await(StatusReport::ready);
    }
    survivor.close();
    try (RealNode restarted = later.restart()) {
      RealNode returned = restarted.join(lostData, Map.of());
      assertFalse(assertTimeoutPreemptively(Duration.ofSeconds(60), returned::awaitStopped));
      String refusal = assertThrows(StartRefusedException.class, returned::restart).getMessage();
      assertTrue(refusal.contains("was removed"), refusal);
      recoversWithoutAnyMember(restarted);
    }
  }

  private static void recoversWithoutAnyMember(RealNode node) throws Exception {
    String holder = node.await(report -> report.away().size() == 1).away().getFirst().id();
    assertRuns(1, "4 segments (0, 1, 2, 3) lost all copies", node, "recover", "--yes", holder);
    assertRuns(0, "accepted the loss of 4 segments", node, "accept-loss", "--yes", "--all");
    node.await(StatusReport::ready);
  }

  private static void fill(RealNode node) {
    try (Jedis client = node.client()) {
      for (int i = 0; i < KEYS; i++) {
        assertEquals("OK", client.set("k" + i, "v" + i));
      }
    }
  }

  private Path fileOf(String segment) throws IOException {
    try (Stream<Path> files = Files.list(data.resolve("segments"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(segment))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void assertRuns(
      int exitCode, String text, RealNode node, String name, String... arguments) {
    StringWriter output = new StringWriter();
    CommandLine command =
        new OperatorCommands()
            .commands().stream()
                .map(CommandLine::new)
                .filter(each -> each.getCommandName().equals(name))
                .findFirst()
                .orElseThrow();
    command.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
    int code =
        command.execute(
            Stream.concat(Stream.of("--admin=" + node.admin()), Stream.of(arguments))
                .toArray(String[]::new));
    assertEquals(exitCode, code, output.toString());
    assertTrue(output.toString().contains(text), output.toString());
  }
}
