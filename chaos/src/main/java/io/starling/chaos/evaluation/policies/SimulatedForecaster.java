package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.Demand;
import io.starling.forecast.LoadForecaster;
import io.starling.forecast.foresight.Foresight;
import io.starling.forecast.foresight.NodeCredit;
import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * A demand that is foreseen from its past alone, as nodes do it: from a measurement a minute, every
 * quarter of an hour. Each node judges the forecasts of the segments that it leads.
 */
final class SimulatedForecaster implements Demand {
  private static final int MEASURED_SECONDS = 60;
  private static final int FORECAST_SECONDS = 900;
  private static final double LEVEL = 0.95;

  /** Before the run: from then on forecasts are judged. */
  private static final int JUDGED_SECONDS = 2 * 86_400;

  private final SizedLoads loads;
  private final List<LoadForecaster> forecasters = new ArrayList<>();
  private final List<Foresight> foresights = new ArrayList<>();
  private final TreeMap<Integer, NodeCredit> credits = new TreeMap<>();

  /** One that has watched the load from one second to another. */
  SimulatedForecaster(SizedLoads loads, int from, int to) {
    this.loads = loads;
    for (int segment = 0; segment < loads.segments(); segment++) {
      forecasters.add(new LoadForecaster(from * 1000L, LEVEL, Foresight.AN_HOUR.getFirst()));
      foresights.add(new Foresight(Foresight.AN_HOUR));
    }
    for (int second = from; second < to; second += MEASURED_SECONDS) {
      measure(second);
      if (second >= to - JUDGED_SECONDS && second % FORECAST_SECONDS == 0) {
        look(second);
      }
    }
  }

  @Override
  public double cores(int segment, int second) {
    return loads.at(segment, second);
  }

  @Override
  public void begin(int second, IntUnaryOperator primary) {
    if (second % MEASURED_SECONDS == 0) {
      measure(second);
    }
    if (second % FORECAST_SECONDS == 0) {
      look(second);
      judge(second, primary);
    }
  }

  private void measure(int second) {
    for (int segment = 0; segment < loads.segments(); segment++) {
      forecasters.get(segment).observe(second * 1000L, loads.at(segment, second));
    }
  }

  private void look(int second) {
    for (int segment = 0; segment < loads.segments(); segment++) {
      LoadForecaster forecaster = forecasters.get(segment);
      forecaster.refit();
      double load = loads.at(segment, second);
      foresights.get(segment).update(second * 1000L, load, forecaster::ahead);
    }
  }

  private void judge(int second, IntUnaryOperator primary) {
    TreeMap<Integer, List<Foresight>> led = new TreeMap<>();
    for (int segment = 0; segment < loads.segments(); segment++) {
      led.computeIfAbsent(primary.applyAsInt(segment), node -> new ArrayList<>())
          .add(foresights.get(segment));
    }
    led.forEach(
        (node, all) ->
            credits
                .computeIfAbsent(node, first -> new NodeCredit(Duration.ofDays(1)))
                .update(second * 1000L, all));
  }

  @Override
  public List<Duration> distances() {
    return Foresight.AN_HOUR;
  }

  @Override
  public ResourceVector foresee(int segment, ResourceVector measured, ResourceVector perCore) {
    return foresights.get(segment).foresee(measured, perCore);
  }
}
