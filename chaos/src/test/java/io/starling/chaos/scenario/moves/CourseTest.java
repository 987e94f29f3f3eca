package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MovePhase;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.node.controlloop.MoveLog;
import io.starling.node.loop.TransitionLog;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.storage.id.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CourseTest {
  private static final List<String> LEGACY_LOG =
      List.of(
          "2026-12-01T05:00:00.010Z DEBUG MoveLog - segment 7 begins to move to abcdef01, about 9 bytes a copy"
              + " (manual, attempt 1)",
          "2026-12-01T05:00:00.500Z DEBUG TransitionLog - segment 7 epoch 4: abcdef01 is in sync",
          "2026-12-01T05:00:00.520Z DEBUG TransitionLog - segment 7 epoch 4: abcdef01 reads 5 %",
          "2026-12-01T05:00:02.600Z DEBUG TransitionLog - segment 8 epoch 4: sealed",
          "2026-12-01T05:00:02.610Z DEBUG TransitionLog - segment 7 epoch 4: sealed",
          "2026-12-01T05:00:02.615Z DEBUG TransitionLog - segment 7 epoch 4: handing over to abcdef01",
          "2026-12-01T05:00:02.622Z DEBUG TransitionLog - adopted segment 7 epoch 5 primary abcdef01"
              + " members [abcdef01]");

  private final Course course = new Course(7, 4, "abcdef01");

  @Test
  void followsTheLogOfAnOlderJar() {
    assertFollows(LEGACY_LOG);
  }

  /** Uses a second JVM because a logger's level is fixed when its class is loaded. */
  @Test
  void followsWhatTheNodesLoggersWrite(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(Course.LOG_OPTIONS);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), LogOneMove.class.getName()));
    Process process = new ProcessBuilder(command).redirectError(output.toFile()).start();
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS));
    } finally {
      process.destroyForcibly();
    }
    assertEquals(0, process.exitValue(), Files.readString(output));
    List<String> log =
        Files.readAllLines(output).stream().filter(line -> line.contains("DEBUG")).toList();

    assertFollows(log);
    for (MovePhase phase : MigrationFault.PHASES.subList(1, MigrationFault.PHASES.size())) {
      String tripwire = course.beginningOf(phase);
      assertEquals(1, log.stream().filter(line -> line.contains(tripwire)).count(), phase.name());
    }
  }

  private void assertFollows(List<String> log) {
    assertEquals(
        List.of(
            MovePhase.OFFERED,
            MovePhase.LOADING,
            MovePhase.VERIFYING,
            MovePhase.RAMPING,
            MovePhase.RAMPING, // Another segment was sealed.
            MovePhase.SEALED,
            MovePhase.SWITCHING,
            MovePhase.PROBATION),
        IntStream.rangeClosed(0, log.size())
            .mapToObj(lines -> course.phaseAfter(log.subList(0, lines)))
            .toList(),
        log::toString);
  }

  /** Passes the events of one move to the node's loggers. */
  public static final class LogOneMove {
    private LogOneMove() {}

    public static void main(String[] arguments) {
      NodeId source = new NodeId(1, 1);
      NodeId target = new NodeId(0xabcdef01L << 32, 2);
      MigrationRequest request =
          new MigrationRequest(new Placement<>(target, List.of(target)), MoveKind.BALANCE, 9);
      Configuration before = new Configuration(7, 4, source, List.of(source));
      new MoveLog()
          .note(new MoveEvent.Begun(new MoveView(before, request, List.of(target), true, 1, "")));
      TransitionLog log = new TransitionLog();
      log.note(new ReplicaEvent.CaughtUp(7, 4, target, true, 9));
      log.note(new ReplicaEvent.ReadsShared(7, 4, target, 5));
      log.note(new ReplicaEvent.Sealed(8, 4));
      log.note(new ReplicaEvent.Sealed(7, 4));
      log.note(new ReplicaEvent.HandingOver(7, 4, target));
      log.note(new ReplicaEvent.Adopted(new Configuration(7, 5, target, List.of(target))));
    }
  }
}
