package io.starling.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.series.LoadSeries;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ForecasterTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final int DAY = 24;
  private static final double LEVEL = 0.95;

  @Test
  void expectsNothingBeforeTheFirstSample() {
    assertEquals(0, forecaster().forecast(1, LEVEL).mean(1), 1e-6);
  }

  @Test
  void expectsTheFirstSampleToLast() {
    Forecaster forecaster = forecaster();
    forecaster.add(50);
    Forecast forecast = forecaster.forecast(DAY, LEVEL);
    assertEquals(50, forecast.mean(DAY), 0.01);
    assertTrue(forecast.upper(DAY) > 75, "one sample is no reason to be sure");
  }

  @Property(tries = 30)
  void everyForecastIsFiniteAndWithinItsInterval(
      @ForAll long seed, @ForAll @IntRange(max = 500) int size) {
    Random random = new Random(seed);
    Forecaster forecaster = forecaster();
    for (int i = 0; i < size; i++) {
      int kind = random.nextInt(10);
      forecaster.add(kind == 0 ? LoadSeries.GAP : kind == 1 ? 0 : 1000 * random.nextDouble());
    }
    Forecast forecast = forecaster.forecast(DAY, LEVEL);
    for (int step = 1; step <= DAY; step++) {
      assertTrue(forecast.lower(step) >= 0, () -> forecast.at(1).toString());
      assertTrue(forecast.mean(step) >= forecast.lower(step));
      assertTrue(forecast.mean(step) <= forecast.upper(step));
      assertTrue(forecast.upper(step) < 1e9);
    }
  }

  @Test
  void aFewWildSamplesMakeNoAbsurdInterval() {
    for (int seed = -100; seed < 100; seed++) {
      for (int size = 2; size < 8; size++) {
        everyForecastIsFiniteAndWithinItsInterval(seed, size);
      }
    }
  }

  @Property(tries = 20)
  void twiceTheLoadGivesTwiceTheForecast(
      @ForAll @DoubleRange(min = 0.01, max = 1000) double factor) {
    Forecast one = after(480, ForecasterTest::rhythm);
    Forecast other = after(480, hour -> factor * rhythm(hour));
    assertEquals(factor, other.mean(DAY) / one.mean(DAY), 1e-3 * factor);
    assertEquals(factor, other.upper(DAY) / one.upper(DAY), 1e-3 * factor);
  }

  @Test
  void expectsADailyRhythmToGoOn() {
    assertFollows(after(480, ForecasterTest::rhythm), 480, 0.02);
  }

  @Test
  void expectsItToGoOnAfterAnOutage() {
    IntToDoubleFunction load = hour -> hour >= 440 && hour < 470 ? 0 : rhythm(hour);
    assertFollows(after(480, load), 480, 0.05);
  }

  @Test
  void expectsItToGoOnAfterAGap() {
    IntToDoubleFunction load = hour -> hour >= 400 && hour < 470 ? LoadSeries.GAP : rhythm(hour);
    assertFollows(after(480, load), 480, 0.05);
  }

  @Test
  void expectsAnOutageToLastAsLongAgain() {
    Forecast forecast = after(480, hour -> hour >= 475 ? 0 : rhythm(hour));
    assertEquals(0, forecast.mean(5));
    assertTrue(forecast.upper(5) > 500, "it may end at any time");
    assertTrue(forecast.mean(6) > 500);
  }

  @Test
  void followsALevelThatHasShifted() {
    Forecast forecast = after(480, hour -> (hour >= 430 ? 3 : 1) * rhythm(hour));
    assertEquals(3 * rhythm(480), forecast.mean(1), 0.1 * 3 * rhythm(480));
    assertEquals(3 * rhythm(503), forecast.mean(DAY), 0.25 * 3 * rhythm(503));
  }

  @Test
  void knowsWhatAnEventDoesFromEarlierOnes() {
    Forecaster forecaster = forecaster();
    for (int hour = 0; hour < 480; hour++) {
      boolean sale = hour % 160 >= 100 && hour % 160 < 106;
      forecaster.add((sale ? 2 : 1) * rhythm(hour));
    }
    forecaster.expect(
        List.of(
            sale(100),
            sale(260),
            sale(420),
            new KnownEvent("sale", 484 * HOUR_MILLIS, 490 * HOUR_MILLIS, KnownEvent.UNKNOWN)));
    forecaster.refit();
    Forecast forecast = forecaster.forecast(DAY, LEVEL);
    assertEquals(2 * rhythm(485), forecast.mean(6), 0.2 * rhythm(485));
    assertEquals(rhythm(495), forecast.mean(16), 0.1 * rhythm(495));
  }

  @Test
  void intervalsHoldWhatTheyPromise() {
    Random random = new Random(1);
    Forecaster forecaster = forecaster();
    int inside = 0;
    int due = 0;
    for (int hour = 0; hour < 3000; hour++) {
      if (hour >= 500 && hour % DAY == 0) {
        forecaster.refit();
      }
      double load = rhythm(hour) * Math.exp(0.1 * random.nextGaussian());
      if (hour >= 1000) {
        Forecast forecast = forecaster.forecast(1, LEVEL);
        due++;
        inside += load >= forecast.lower(1) && load <= forecast.upper(1) ? 1 : 0;
      }
      forecaster.add(load);
    }
    assertEquals(LEVEL, (double) inside / due, 0.03);
  }

  private static KnownEvent sale(int hour) {
    return new KnownEvent("sale", hour * HOUR_MILLIS, (hour + 6) * HOUR_MILLIS, KnownEvent.UNKNOWN);
  }

  private static void assertFollows(Forecast forecast, int from, double tolerance) {
    for (int step = 1; step <= DAY; step++) {
      double actual = rhythm(from + step - 1);
      assertEquals(actual, forecast.mean(step), tolerance * actual, "step " + step);
    }
  }

  private static Forecast after(int hours, IntToDoubleFunction load) {
    Forecaster forecaster = forecaster();
    for (int hour = 0; hour < hours; hour++) {
      forecaster.add(load.applyAsDouble(hour));
    }
    forecaster.refit();
    return forecaster.forecast(DAY, LEVEL);
  }

  private static Forecaster forecaster() {
    return new Forecaster(
        new LoadSeries(0, HOUR_MILLIS, 1000), ForecastSettings.upTo(DAY), new ErrorPool());
  }

  private static double rhythm(int hour) {
    return 1000 + 400 * Math.sin(hour * Math.PI / 12);
  }
}
