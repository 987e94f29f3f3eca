package io.starling.chaos.evaluation.anomalies;

import io.starling.node.cli.anomalies.Halves;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a contestant came to on the Numenta Anomaly Benchmark. The names are those of the JSON.
 *
 * @param all with the threshold that suits all files best, as the benchmark has it
 * @param tuning the same for the tuning half
 * @param heldOut of the held-out half, with the threshold of the tuning half
 * @param microsPerSample wall time
 */
record SeriesStanding(
    String detector, double all, double tuning, double heldOut, double microsPerSample) {
  private record Scored(LabelledSeries series, double[] scores) {}

  static List<SeriesStanding> of(List<LabelledSeries> series) {
    List<SeriesStanding> standings = new ArrayList<>();
    for (SeriesContestant contestant : SeriesContestant.all()) {
      standings.add(of(contestant, series));
    }
    return standings;
  }

  private static SeriesStanding of(SeriesContestant contestant, List<LabelledSeries> series) {
    long samples = series.stream().mapToLong(LabelledSeries::size).sum();
    long begin = System.nanoTime();
    List<Scored> scored =
        series.stream().map(each -> new Scored(each, contestant.scores(each))).toList();
    double micros = (System.nanoTime() - begin) / 1e3 / samples;
    Halves<Scored> halves = Halves.of(scored);
    NumentaScore.Best tuning = score(halves.tuning()).best();
    return new SeriesStanding(
        contestant.name(),
        score(scored).best().score(),
        tuning.score(),
        score(halves.heldOut()).at(tuning.threshold()),
        micros);
  }

  private static NumentaScore score(List<Scored> scored) {
    NumentaScore score = new NumentaScore();
    scored.forEach(each -> score.add(each.series, each.scores));
    return score;
  }

  static String text(List<SeriesStanding> standings) {
    TextTable table =
        new TextTable("<detector", ">all", ">tuning half", ">held-out half", ">us/sample");
    for (SeriesStanding each : standings) {
      table.row(
          each.detector,
          decimal(each.all),
          decimal(each.tuning),
          decimal(each.heldOut),
          decimal(each.microsPerSample));
    }
    return table.toString();
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }
}
