package io.starling.chaos.simulation.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Instant;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/**
 * The seeds of {@code .ci/run}, in ten rounds. They share the JVM of the other simulation tests,
 * since compiling the simulator takes as long as two hundred seeds.
 */
@EnabledIfSystemProperty(named = SeedSampleIT.DEADLINE, matches = "\\d+")
@Execution(ExecutionMode.SAME_THREAD)
final class SeedSampleIT {
  /** In seconds since 1970. The first round runs in any case, and no other starts after this. */
  static final String DEADLINE = "starling.test.seeds.deadline";

  @RepeatedTest(10)
  void noSeedViolatesAnInvariant(RepetitionInfo repetition) {
    int done = repetition.getCurrentRepetition() - 1;
    assumeTrue(done == 0 || Instant.now().getEpochSecond() < Long.getLong(DEADLINE), "out of time");
    assertSeedsPass("", 100, done);
    assertSeedsPass("--scalecube ", 20, done);
    assertSeedsPass("--transfers ", 10, done);
  }

  private static void assertSeedsPass(String kind, int perRound, int roundsDone) {
    String options = kind + "--seeds=" + perRound + " --seed=" + (1 + perRound * roundsDone);
    assertEquals(
        0, new CommandLine(new SimulateFaultsCommand()).execute(options.split(" ", -1)), options);
  }
}
