package io.starling.chaos.evaluation.comparison;

import io.starling.chaos.evaluation.policies.DecisionKind;
import io.starling.chaos.evaluation.policies.PlacementExperiment;
import io.starling.chaos.evaluation.policies.PlacementExperiment.Seeded;
import io.starling.chaos.evaluation.policies.Totals;
import io.starling.chaos.evaluation.traces.Days;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Queues the placement runs and sums them into a row for each trace and copy speed. */
final class PlacementTable {
  private final ComparisonOptions options;
  private final RunQueue queue;
  private final List<Row> rows = new ArrayList<>();

  private record Row(
      String trace, String days, CopySpeed speed, Map<DecisionKind, List<Future<Totals>>> runs) {}

  /**
   * The initial cluster that the policies of a seed share, balanced when the first one needs it.
   */
  private static final class SharedStart {
    private final Supplier<Function<DecisionKind, Totals>> prepare;
    private @Nullable Function<DecisionKind, Totals> player;

    SharedStart(Supplier<Function<DecisionKind, Totals>> prepare) {
      this.prepare = prepare;
    }

    synchronized Function<DecisionKind, Totals> player() {
      if (player == null) {
        player = prepare.get();
      }
      return player;
    }
  }

  PlacementTable(ComparisonOptions options, RunQueue queue) {
    this.options = options;
    this.queue = queue;
  }

  void add(Recording recording) throws IOException, CommandFailedException {
    Days days = options.placementDays(recording.trace());
    recording.require(days);
    PlacementExperiment experiment =
        recording.trace().isKeyed()
            ? PlacementExperiment.ofSegments(recording.loads(), days)
            : PlacementExperiment.ofTotals(recording.loads(), options.segments, days);
    addRows(
        recording.trace().toString(),
        recording.describe(days),
        recording.fingerprint(),
        experiment);
  }

  void addGenerated(String name) throws IOException {
    PlacementExperiment experiment = PlacementExperiment.generated(name, options.segments);
    addRows(name, experiment.days() + " (generated)", "generated", experiment);
  }

  private void addRows(
      String trace, String days, String fingerprint, PlacementExperiment experiment)
      throws IOException {
    String parameters =
        "days=%s nodes=%s segments=%s peak=%s data=%s"
            .formatted(
                experiment.days(), options.nodes, options.segments, options.peak, fingerprint);
    List<Row> added =
        options.speeds().stream()
            .map(speed -> new Row(trace, days, speed, new EnumMap<>(DecisionKind.class)))
            .toList();
    rows.addAll(added);
    List<Seeded> seeds =
        experiment.seeds(options.firstSeed, options.seeds, options.nodes, options.peak / 100.0);
    // Seed by seed, so that the forecasts of only a few are in memory at a time.
    for (int i = 0; i < seeds.size(); i++) {
      long seed = options.firstSeed + i;
      Seeded seeded = seeds.get(i);
      for (Row row : added) {
        Policy policy =
            Policy.of(Strategy.BALANCED).withBandwidth(row.speed.megabytesPerSecond * 1e6);
        SharedStart start = new SharedStart(() -> seeded.prepare(policy));
        for (DecisionKind kind : options.policies()) {
          String name = "placement %s %s %s seed=%s".formatted(trace, row.speed, kind, seed);
          row.runs
              .computeIfAbsent(kind, _ -> new ArrayList<>())
              .add(queue.add(name, parameters, Totals.class, () -> start.player().apply(kind)));
        }
      }
    }
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /** The table, once the queue has run. */
  String markdown() {
    StringBuilder text =
        new StringBuilder(
            "Placement: %s nodes, %s segments, %s%% mean utilisation at peak, %s.\n"
                .formatted(options.nodes, options.segments, options.peak, options.seedText()));
    text.append("Each cell is violation-seconds / moves / GB moved.\n\n| Trace | Days | Copies |");
    options.policies().forEach(kind -> text.append(' ').append(kind).append(" |"));
    text.append("\n| --- | --- | --- |").append(" ---: |".repeat(options.policies().size()));
    for (Row row : rows) {
      text.append(
          "\n| %s | %s | %s MB/s |".formatted(row.trace, row.days, row.speed.megabytesPerSecond));
      for (List<Future<Totals>> seeds : row.runs.values()) {
        Totals sum = seeds.stream().map(Future::resultNow).reduce(Totals::plus).orElseThrow();
        text.append(
            String.format(
                Locale.ROOT,
                " %,d / %,d / %,.1f |",
                sum.violationSeconds(),
                sum.moves(),
                sum.bytes() / 1e9));
      }
    }
    return text.append('\n').toString();
  }
}
