package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.load.Latencies;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run has shown. The names are those of the JSON.
 *
 * @param held whether all was as it must be
 * @param failings what was not, for people
 * @param setting who called, and how often
 * @param large calls a second on large entries, beside those of the setting
 * @param phases in their order
 * @param errors that clients saw
 * @param redirections of calls to another node, which cluster clients follow; null if the client
 *     does not tell
 * @param moved what the newcomer got
 * @param wrongAnswers that no order of the writes explains, the last reading included
 * @param unreadEntries that gave no answer at the end
 * @param verified what {@code starling verify} said
 * @param reserves of nodes that are not empty
 * @param seconds of the run
 */
record GrowReport(
    boolean held,
    List<String> failings,
    Setting setting,
    Entries entries,
    double large,
    List<Stretch> phases,
    List<ErrorCount> errors,
    @Nullable Long redirections,
    Moved moved,
    long wrongAnswers,
    long unreadEntries,
    String verified,
    List<String> reserves,
    List<Meter.Slice> seconds)
    implements Verdict {

  /** A phase of the run. */
  record Stretch(Phase phase, double seconds, double callsPerSecond, Times small, Times large) {
    static List<Stretch> of(Meter meter) {
      List<Stretch> phases = new ArrayList<>();
      for (Phase phase : EnumSet.range(Phase.BEFORE, Phase.AFTER)) {
        Latencies small = meter.of(phase).small();
        Times large = Times.of(meter.of(phase).large());
        phases.add(new Stretch(phase, small.seconds(), small.perSecond(), Times.of(small), large));
      }
      return phases;
    }
  }

  /**
   * How often clients saw an error.
   *
   * @param outcome of the calls: "not applied", which is certain, or "unknown"
   */
  record ErrorCount(Phase phase, String code, String outcome, long count) {
    static List<ErrorCount> of(Meter meter) {
      List<ErrorCount> counts = new ArrayList<>();
      for (Phase phase : Phase.values()) {
        for (var error : meter.of(phase).errors().entrySet()) {
          String outcome = error.getKey().certain() ? "not applied" : "unknown";
          counts.add(new ErrorCount(phase, error.getKey().code(), outcome, error.getValue()));
        }
      }
      return counts;
    }
  }

  /**
   * What went to the newcomer.
   *
   * @param fair copies that each node would hold if all held the same
   * @param emptied whether it had given all of it back when it was stopped
   */
  record Moved(int copies, int primaries, int fair, boolean emptied) {
    /** Less than this part of a fair share is no filling. */
    private static final double PART_MIN = 0.7;

    boolean filled() {
      return copies >= PART_MIN * fair;
    }
  }

  @Override
  public String text() {
    return GrowText.of(this);
  }
}
