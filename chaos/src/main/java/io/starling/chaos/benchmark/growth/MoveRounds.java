package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.report.Quantiles;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Alternates periods with and without moves under a continuous load. A checkpoint or a busy host
 * affects p99 more than a move does, so a single pair of periods would be inconclusive.
 */
final class MoveRounds {
  private static final int ROUNDS = 10;
  private static final int MOVES = 10;
  private static final Duration BASELINE = Duration.ofSeconds(6);
  private static final Duration MOVE_INTERVAL = Duration.ofMillis(500);

  /** Time for the last move of a round to finish. */
  private static final Duration LAST_MOVE = Duration.ofMillis(2_500);

  /** The duration of all rounds, allowing one second per round for the move requests. */
  static final Duration LENGTH =
      BASELINE
          .plus(MOVE_INTERVAL.multipliedBy(MOVES))
          .plus(LAST_MOVE)
          .plusSeconds(1)
          .multipliedBy(ROUNDS);

  private final Map<Integer, String> targets = new TreeMap<>();
  private int rejected;

  record Round(Latencies before, Latencies moving) {
    Round plus(Round other) {
      return new Round(before.plus(other.before), moving.plus(other.moving));
    }
  }

  /** Moves each chosen segment's primary copy to the node that has no copy of it. */
  void run(PhasedRun run, ManualMoves moves) throws InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      run.baseline(BASELINE);
      for (int move = 0; move < MOVES; move++) {
        SegmentReport segment = moves.segment(round * MOVES + move);
        NodeReport target = moves.nodeOtherThan(segment.members());
        if (moves.tryRequest(segment, target)) {
          targets.put(segment.segment(), target.id());
        } else {
          rejected++;
        }
        Thread.sleep(MOVE_INTERVAL);
      }
      Thread.sleep(LAST_MOVE);
      run.endMoves();
    }
  }

  /** The results in Markdown, given the finished run and the final status. */
  String report(PhasedRun run, StatusReport status) {
    List<Latencies> before = run.latencies(PhasedRun.BEFORE);
    List<Latencies> moving = run.latencies(PhasedRun.MOVES);
    long completed =
        status.segments().stream()
            .filter(segment -> segment.primary().equals(targets.get(segment.segment())))
            .count();
    return "%d rounds of %d s without moves, then %d manual moves of a primary copy, %d ms apart."
            .formatted(ROUNDS, BASELINE.toSeconds(), MOVES, MOVE_INTERVAL.toMillis())
        + " Completed: %d of %d. Rejected: %d.%n%n".formatted(completed, ROUNDS * MOVES, rejected)
        + table(
            IntStream.range(0, ROUNDS)
                .mapToObj(i -> new Round(before.get(i), moving.get(i)))
                .toList());
  }

  /** The latencies of all rounds combined, and the spread between rounds. */
  static String table(List<Round> rounds) {
    Round total = rounds.stream().reduce(Round::plus).orElseThrow();
    SequencedMap<String, Latencies> phases = new LinkedHashMap<>();
    phases.put(PhasedRun.BEFORE, total.before);
    phases.put(PhasedRun.MOVES, total.moving);
    Quantiles ratios =
        new Quantiles(rounds, each -> each.moving.millis(99) / each.before.millis(99));
    Quantiles baseline = new Quantiles(rounds, each -> each.before.millis(99));
    return String.format(
        Locale.ROOT,
        "%s%nPer round, p99 ÷ before has a median of %.2f (range %.2f to %.2f). Without"
            + " moves, p99 is between %.1f and %.1f ms.%n",
        PhasedRun.table(phases),
        ratios.median(),
        ratios.at(0),
        ratios.at(1),
        baseline.at(0),
        baseline.at(1));
  }
}
