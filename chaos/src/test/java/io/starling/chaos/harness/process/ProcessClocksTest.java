package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.loop.NodeClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ProcessClocksTest {
  private static final int TENFOLD = 9_000_000;
  private static final long GAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MOMENT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final NodeClock right = NodeClock.system();

  @TempDir private Path directory;

  private Process teller;
  private BufferedReader told;
  private ProcessClocks clocks;

  /** What a process sees, less what the clocks of this one show a moment later; in nanoseconds. */
  private record Ahead(long leases, long waits, long wall) {}

  @BeforeEach
  void startAProcess() throws IOException {
    ClockLibrary.obstacle().ifPresent(why -> assumeTrue(false, why));
    ClockLibrary library = new ClockLibrary(directory);
    library.install();
    String classes = System.getProperty("java.class.path");
    teller =
        new ProcessBuilder(library.java().toString(), "-cp", classes, ClockTeller.class.getName())
            .redirectError(Redirect.DISCARD)
            .start();
    told = teller.inputReader();
    clocks = library.of(teller.pid());
  }

  @AfterEach
  void endIt() {
    if (teller != null) {
      teller.destroyForcibly();
    }
  }

  private Ahead ask() throws IOException {
    teller.getOutputStream().write('?');
    teller.getOutputStream().flush();
    String[] seen = told.readLine().split(" ", -1);
    return new Ahead(
        Long.parseLong(seen[0]) - right.monotonicNanos(),
        Long.parseLong(seen[1]) - System.nanoTime(),
        TimeUnit.MILLISECONDS.toNanos(Long.parseLong(seen[2]) - System.currentTimeMillis()));
  }

  private static void assertRight(long aheadNanos) {
    assertTrue(Math.abs(aheadNanos) < MOMENT_NANOS, () -> aheadNanos + " ns");
  }

  @Test
  void areRightUntilTheTimeOfDayIsSetWhichMovesNothingElse() throws IOException {
    assertRight(ask().wall());
    for (int hours : new int[] {5, -5, 0}) {
      clocks.set(Duration.ofHours(hours));
      Ahead ahead = ask();
      assertRight(ahead.wall() - Duration.ofHours(hours).toNanos());
      assertRight(ahead.leases());
      assertRight(ahead.waits());
    }
  }

  @Test
  void measureLeasesByAnotherPaceWithoutAJump() throws IOException {
    long begun = right.monotonicNanos();
    Ahead first = ask();
    clocks.drift(TENFOLD);
    Ahead last = first;
    while (last.leases() - first.leases() < GAIN_NANOS) {
      last = ask();
    }
    long passed = right.monotonicNanos() - begun;
    long gained = last.leases() - first.leases();
    assertTrue(gained <= 9 * passed, () -> gained + " ns more in " + passed + " ns");
    assertRight(last.wall());
    assertRight(last.waits());
  }
}
