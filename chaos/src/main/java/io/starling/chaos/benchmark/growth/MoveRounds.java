package io.starling.chaos.benchmark.growth;

import io.starling.chaos.benchmark.growth.LoadSeries.Span;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Calm and moves in turn, under a load that goes on. A checkpoint or a busy host changes the 99th
 * percentile more than a move does, so one time before and one during say nothing.
 */
final class MoveRounds {
  private static final int ROUNDS = 10;
  private static final int MOVES = 10;
  private static final Duration CALM = Duration.ofSeconds(6);
  private static final Duration BETWEEN_ORDERS = Duration.ofMillis(500);

  /** In which the last move of a round is loaded, has its ramp, and is switched. */
  private static final Duration LAST_MOVE = Duration.ofMillis(2_500);

  /** How long all rounds take, with a second each for the orders. */
  static final Duration LENGTH =
      CALM.plus(BETWEEN_ORDERS.multipliedBy(MOVES))
          .plus(LAST_MOVE)
          .plusSeconds(1)
          .multipliedBy(ROUNDS);

  private final StarlingCluster cluster;
  private final SortedMap<Integer, String> targets = new TreeMap<>();
  private final List<Round> rounds = new ArrayList<>();
  private int orders;
  private int refused;

  /** Moments of {@link System#nanoTime}. */
  private record Round(long beginNanos, long firstOrderNanos, long endNanos) {}

  /**
   * What clients saw in one round.
   *
   * @param calm before its moves
   * @param moving from the first order on
   */
  record Seen(Span calm, Span moving) {}

  MoveRounds(StarlingCluster cluster) {
    this.cluster = cluster;
  }

  /** Takes each segment that it moves, with its primary role, to the node that has no copy. */
  void run() throws IOException, InterruptedException {
    StatusReport status = cluster.status();
    for (int round = 0; round < ROUNDS; round++) {
      long begin = System.nanoTime();
      Thread.sleep(CALM);
      long firstOrder = System.nanoTime();
      for (int move = 0; move < MOVES; move++) {
        order(status, Holds.segment(status, orders++));
        Thread.sleep(BETWEEN_ORDERS);
      }
      Thread.sleep(LAST_MOVE);
      rounds.add(new Round(begin, firstOrder, System.nanoTime()));
    }
  }

  private void order(StatusReport status, SegmentReport segment) {
    String target = Holds.others(status, segment.members()).getFirst().id();
    if (cluster.isOrdered(status, segment, target)) {
      targets.put(segment.segment(), target);
    } else {
      refused++;
    }
  }

  /** What came of it, in Markdown; when the load has ended. */
  String report(LoadSeries series) throws IOException {
    long arrived =
        cluster.status().segments().stream()
            .filter(segment -> segment.primary().equals(targets.get(segment.segment())))
            .count();
    List<Seen> seen =
        rounds.stream()
            .map(
                round ->
                    new Seen(
                        series.within(round.beginNanos(), round.firstOrderNanos()),
                        series.touching(round.firstOrderNanos(), round.endNanos())))
            .toList();
    return String.format(
        Locale.ROOT,
        """
        %d rounds of %d calm seconds and of %d moves by hand, one each %d ms, of a copy with its primary role: \
        %d of %d have arrived; %d orders were refused.

        %s\
        """,
        ROUNDS,
        CALM.toSeconds(),
        MOVES,
        BETWEEN_ORDERS.toMillis(),
        arrived,
        orders,
        refused,
        table(seen));
  }

  /** All rounds together, and the ratios of each by itself. */
  static String table(List<Seen> rounds) {
    Span calm = sum(rounds, Seen::calm);
    double[] ratios =
        rounds.stream()
            .mapToDouble(round -> round.moving().millis(99) / round.calm().millis(99))
            .sorted()
            .toArray();
    double[] calmMillis =
        rounds.stream().mapToDouble(round -> round.calm().millis(99)).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "%s%s%s%nRound by round p99 ÷ before is %.2f at the median, from %.2f to %.2f; p99 of the"
            + " calm seconds alone is between %.1f and %.1f ms.%n",
        Span.HEAD,
        calm.row("calm, before", calm),
        sum(rounds, Seen::moving).row("segments move", calm),
        ratios[ratios.length / 2],
        ratios[0],
        ratios[ratios.length - 1],
        calmMillis[0],
        calmMillis[calmMillis.length - 1]);
  }

  private static Span sum(List<Seen> rounds, Function<Seen, Span> which) {
    return Span.sum(rounds.stream().map(which).toList());
  }
}
