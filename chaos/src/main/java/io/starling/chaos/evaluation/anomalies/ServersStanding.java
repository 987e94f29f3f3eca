package io.starling.chaos.evaluation.anomalies;

import io.starling.chaos.evaluation.anomalies.PcaResidual.Kind;
import io.starling.forecast.anomaly.VectorDetector;
import io.starling.forecast.anomaly.VectorDetector.Sense;
import io.starling.node.cli.anomalies.Halves;
import io.starling.node.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a contestant came to on servers with several metrics: the mean of their areas under
 * precision and recall. The names are those of the JSON.
 *
 * @param microsPerRow wall time
 */
record ServersStanding(
    String detector, double all, double tuning, double heldOut, double microsPerRow) {
  /** Over which scores are a mean, whatever the time between two rows. */
  private static final Duration MEMORY = Duration.ofMinutes(50);

  /** Scores the labelled rows of a server, having seen those before. */
  @FunctionalInterface
  private interface Contestant {
    double[] scores(ServerMetrics server);
  }

  static List<ServersStanding> of(List<ServerMetrics> servers, int rowSeconds) {
    return List.of(
        of("Starling", servers, server -> starling(server, rowSeconds)),
        of("PCA residual", servers, server -> residual(Kind.PLAIN, server, rowSeconds)),
        of("the same, scaled", servers, server -> residual(Kind.SCALED, server, rowSeconds)));
  }

  private static double[] starling(ServerMetrics server, int rowSeconds) {
    VectorDetector detector = new VectorDetector(server.metrics(), Sense.EITHER, MEMORY);
    long second = 0;
    for (double[] row : server.before()) {
      detector.score(second, row);
      second += rowSeconds;
    }
    double[] scores = new double[server.labelled().length];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = detector.score(second, server.labelled()[i]);
      second += rowSeconds;
    }
    return scores;
  }

  private static double[] residual(Kind kind, ServerMetrics server, int rowSeconds) {
    PcaResidual residual = new PcaResidual(kind, server.before(), MEMORY);
    double[] scores = new double[server.labelled().length];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = residual.score((long) i * rowSeconds, server.labelled()[i]);
    }
    return scores;
  }

  private static ServersStanding of(
      String name, List<ServerMetrics> servers, Contestant contestant) {
    long rows = 0;
    long begin = System.nanoTime();
    List<Double> areas = new ArrayList<>();
    for (ServerMetrics server : servers) {
      areas.add(AveragePrecision.of(contestant.scores(server), server.anomalous()));
      rows += server.before().length + server.labelled().length;
    }
    double micros = (System.nanoTime() - begin) / 1e3 / rows;
    Halves<Double> halves = Halves.of(areas);
    return new ServersStanding(
        name, mean(areas), mean(halves.tuning()), mean(halves.heldOut()), micros);
  }

  private static double mean(List<Double> areas) {
    return areas.stream().mapToDouble(area -> area).average().orElse(0);
  }

  static String text(List<ServersStanding> standings) {
    TextTable table =
        new TextTable("<detector", ">all", ">tuning half", ">held-out half", ">us/row");
    for (ServersStanding each : standings) {
      table.row(
          each.detector,
          String.format(Locale.ROOT, "%.3f", each.all),
          String.format(Locale.ROOT, "%.3f", each.tuning),
          String.format(Locale.ROOT, "%.3f", each.heldOut),
          String.format(Locale.ROOT, "%.1f", each.microsPerRow));
    }
    return table.toString();
  }
}
