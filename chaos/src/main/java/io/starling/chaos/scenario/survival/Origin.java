package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.process.SourceCommit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * What a report is of: without that nobody knows later what has held. The names are those of the
 * JSON.
 *
 * @param command that does the same again
 * @param program that the nodes ran
 * @param at when it was over, in UTC
 * @param tried how many scenarios, of how many there are or were asked for
 * @param notHere what this machine cannot do
 */
record Origin(String command, String program, String at, String tried, List<String> notHere) {
  Origin {
    notHere = List.copyOf(notHere);
  }

  /**
   * @param wanted every scenario that was asked for; all there are, if none was
   */
  static Origin of(
      String command,
      String program,
      SurvivalReport result,
      List<Scenario> wanted,
      List<String> notHere) {
    long tried = result.outages().stream().map(Outage::scenario).distinct().count();
    return new Origin(
        command,
        program,
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        "Ran %d of %d scenarios"
            .formatted(tried, wanted.stream().map(Scenario::word).distinct().count()),
        notHere);
  }

  /** A jar, and of which state of the source it is. */
  static String describe(Path program) throws IOException {
    return "%s of %s%s"
        .formatted(
            program.getFileName(),
            Files.getLastModifiedTime(program).toInstant().truncatedTo(ChronoUnit.SECONDS),
            commit(program));
  }

  /** Known only where the source is. */
  private static String commit(Path program) {
    try {
      return ", built from " + SourceCommit.of(program);
    } catch (IOException noSource) {
      return "";
    }
  }

  /** For people. */
  String text() {
    String here = notHere.isEmpty() ? "" : " Skipped: " + String.join("; ", notHere) + ".";
    return "%s.%s Tested %s; finished at %s.".formatted(tried, here, program, at);
  }
}
