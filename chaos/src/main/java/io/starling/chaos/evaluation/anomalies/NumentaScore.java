package io.starling.chaos.evaluation.anomalies;

import io.starling.chaos.evaluation.anomalies.LabelledSeries.Window;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The score of the Numenta Anomaly Benchmark 1.1, standard profile (Lavin and Ahmad 2015, <a
 * href="https://arxiv.org/abs/1510.03336">Evaluating Real-time Anomaly Detection Algorithms</a>).
 *
 * <p>Of the alarms within a window the earliest counts, 1 at its beginning and next to nothing at
 * its end; a window without one costs 1. Every other alarm costs 0.11, less shortly after a window.
 * The sum is put so that 0 is what silence gets, and 100 every window at its first sample.
 *
 * <p>As the benchmark has it, one threshold holds for all files, and it is the one at which the
 * detector scores best. {@link #at} tells what another one gets.
 */
final class NumentaScore {
  private static final double COST_OF_FALSE_ALARM = 0.11;

  /** Window lengths after which a false alarm costs all of that. */
  private static final double FAR = 3;

  private static final int NO_WINDOW = -1;

  /** The best threshold: a score of at least this is an alarm. */
  record Best(double score, double threshold) {}

  /**
   * A sample that is an alarm if its score reaches the threshold.
   *
   * @param gain of the alarm, below 0 for a false one
   */
  private record Candidate(double score, int window, double gain) {}

  private final List<Candidate> candidates = new ArrayList<>();
  private int windows;

  /** Adds what a detector has said of a series, a score for each sample. */
  void add(LabelledSeries series, double[] scores) {
    int past = NO_WINDOW;
    int next = 0;
    for (int i = 0; i < series.size(); i++) {
      while (next < series.windows().size() && i > series.windows().get(next).last()) {
        past = next++;
      }
      boolean within = next < series.windows().size() && i >= series.windows().get(next).first();
      if (i >= series.probation() && scores[i] > 0) {
        double gain =
            within
                ? reward(series.windows().get(next), i)
                : past == NO_WINDOW
                    ? -COST_OF_FALSE_ALARM
                    : COST_OF_FALSE_ALARM * lateness(series.windows().get(past), i);
        candidates.add(new Candidate(scores[i], within ? windows + next : NO_WINDOW, gain));
      }
    }
    windows += series.windows().size();
  }

  private static double reward(Window window, int at) {
    return sigmoid(-(window.last() - at + 1) / (double) window.length()) / sigmoid(-1);
  }

  private static double lateness(Window window, int at) {
    return sigmoid((at - window.last()) / (window.length() - 1.0));
  }

  /** From 1 well before 0 to -1 well after. */
  private static double sigmoid(double position) {
    return position >= FAR ? -1 : 2 / (1 + Math.exp(5 * position)) - 1;
  }

  /** The score with the threshold that suits these series best. */
  Best best() {
    candidates.sort(Comparator.comparingDouble(Candidate::score).reversed());
    Sum sum = new Sum(windows);
    Best best = new Best(sum.normalised(), Double.POSITIVE_INFINITY);
    for (int i = 0; i < candidates.size(); i++) {
      Candidate candidate = candidates.get(i);
      sum.add(candidate);
      boolean last = i + 1 == candidates.size() || candidates.get(i + 1).score < candidate.score;
      if (last && sum.normalised() > best.score) {
        best = new Best(sum.normalised(), candidate.score);
      }
    }
    return best;
  }

  /** The score with a given threshold. */
  double at(double threshold) {
    Sum sum = new Sum(windows);
    candidates.stream().filter(each -> each.score >= threshold).forEach(sum::add);
    return sum.normalised();
  }

  /** What alarms add up to, beginning with none. */
  private static final class Sum {
    private final double[] gainOfWindow;
    private double total;

    Sum(int windows) {
      gainOfWindow = new double[windows];
      Arrays.fill(gainOfWindow, -1);
      total = -windows;
    }

    void add(Candidate alarm) {
      if (alarm.window == NO_WINDOW) {
        total += alarm.gain;
      } else if (alarm.gain > gainOfWindow[alarm.window]) {
        total += alarm.gain - gainOfWindow[alarm.window];
        gainOfWindow[alarm.window] = alarm.gain;
      }
    }

    double normalised() {
      int windows = gainOfWindow.length;
      return windows == 0 ? total : 100 * (total + windows) / (2.0 * windows);
    }
  }
}
