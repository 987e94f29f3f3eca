package io.starling.chaos.evaluation.anomalies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.evaluation.anomalies.LabelledSeries.Window;
import io.starling.node.table.TableHints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NumentaScoreTest {
  private static final double EARLIEST = 2 / (1 + Math.exp(-5)) - 1;

  /** Of a hundred samples, the first fifteen do not count. */
  private static final LabelledSeries SERIES =
      new LabelledSeries(
          "series",
          LongStream.range(0, 100).toArray(),
          new double[100],
          List.of(new Window(40, 49), new Window(70, 79)));

  private static NumentaScore score(int... alarms) {
    double[] scores = new double[100];
    for (int alarm : alarms) {
      scores[alarm] = 0.9;
    }
    NumentaScore score = new NumentaScore();
    score.add(SERIES, scores);
    return score;
  }

  @Test
  void givesSilenceNothingAndPerfectionAHundred() {
    assertEquals(0, score().best().score());
    assertEquals(100, score(40, 70).best().score(), 1e-9);
  }

  @Test
  void countsTheEarliestAlarmOfAWindow() {
    double lateInWindow = (2 / (1 + Math.exp(-5 * 0.2)) - 1) / EARLIEST;
    assertEquals(100 * (lateInWindow + 1) / 4, score(48).at(0.5), 1e-9);
    assertEquals(score(48).at(0.5), score(48, 49).at(0.5));
  }

  @Test
  void takesElevenHundredthsForAFalseAlarmAndLessShortlyAfterAWindow() {
    assertEquals(-100 * 0.11 / 4, score(20).at(0.5), 1e-9);
    double shortlyAfter = 0.11 * (2 / (1 + Math.exp(5 * 1 / 9.0)) - 1);
    assertEquals(100 * shortlyAfter / 4, score(50).at(0.5), 1e-9);
  }

  @Test
  void passesOverTheFirstFifteenOfAHundred() {
    assertEquals(0, score(0, 14).at(0.5));
  }

  @Test
  void findsTheThresholdThatSuitsADetectorBest() {
    double[] scores = new double[100];
    scores[20] = 0.3;
    scores[40] = 0.6;
    scores[70] = 0.8;
    NumentaScore score = new NumentaScore();
    score.add(SERIES, scores);
    assertEquals(0.6, score.best().threshold());
  }

  /** The benchmark publishes 1.27471036268 for its windowed Gaussian on this file, of at most 4. */
  @Test
  void comesToWhatTheBenchmarkPublishes() throws IOException {
    List<LabelledSeries> series =
        NumentaFolder.read(Path.of("src/test/resources/numenta"), TableHints.none(warning -> {}));
    SeriesContestant gaussian =
        SeriesContestant.all().stream()
            .filter(each -> each.name().equals("windowed Gaussian"))
            .findFirst()
            .orElseThrow();
    NumentaScore score = new NumentaScore();
    score.add(series.getFirst(), gaussian.scores(series.getFirst()));
    assertEquals(100 * (1.27471036268 + 4) / 8, score.at(1), 1e-8);
  }
}
