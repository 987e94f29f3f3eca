package io.starling.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.interval.ErrorPool;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LoadForecasterTest {
  private static final long MINUTE_MILLIS = 60_000;
  private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;
  private static final int DAY = 1440;

  @Test
  void expectsTheNextMinutesAndTheNextDayFromTheSameMeasurements() {
    LoadForecaster forecaster = new LoadForecaster(0, 0.95, Duration.ofSeconds(5));
    int now = 12 * DAY;
    for (int minute = 0; minute <= now; minute++) {
      forecaster.observe(minute * MINUTE_MILLIS, rhythm(minute));
    }
    forecaster.refit();
    assertEquals(rhythm(now + 10), forecaster.ahead(Duration.ofMinutes(10)).mean(), 30);
    assertEquals(rhythm(now + DAY / 2), forecaster.ahead(Duration.ofHours(12)).mean(), 60);
  }

  @Test
  void expectsTheLoadOfTheFirstSecondsToLast() {
    LoadForecaster forecaster = new LoadForecaster(0, 0.95, Duration.ofSeconds(5));
    for (int second = 0; second <= 10; second++) {
      forecaster.observe(second * 1000L, 300);
    }
    assertEquals(300, forecaster.ahead(Duration.ofSeconds(30)).mean(), 1);
    assertEquals(300, forecaster.ahead(Duration.ofHours(1)).mean(), 1);
  }

  @Test
  void foreseesAnEventAtItsMomentsAndNotByTheHour() {
    LoadForecaster forecaster = new LoadForecaster(0, 0.95, Duration.ofHours(1));
    long now = 5 * DAY * MINUTE_MILLIS;
    forecaster.expect(
        List.of(new KnownEvent("sale", now + 50 * MINUTE_MILLIS, now + 70 * MINUTE_MILLIS, 4)));
    for (int minute = 0; minute <= 5 * DAY; minute++) {
      forecaster.observe(minute * MINUTE_MILLIS, 100);
    }
    assertEquals(100, forecaster.ahead(Duration.ofMinutes(49)).mean(), 3);
    assertEquals(400, forecaster.ahead(Duration.ofMinutes(50)).mean(), 12);
    assertEquals(400, forecaster.ahead(Duration.ofMinutes(69)).mean(), 12);
    assertEquals(100, forecaster.ahead(Duration.ofMinutes(70)).mean(), 3);
    assertEquals(400, forecaster.worst(Duration.ZERO, Duration.ofMinutes(80)).mean(), 12);
    assertEquals(4, forecaster.rise(Duration.ofMinutes(80)), 1e-9);
    assertEquals(1, forecaster.rise(Duration.ofMinutes(45)), 1e-9);
  }

  /** Each learns from the same load, but one whose forecasts are never followed stays as sure. */
  @Test
  void whoBeginsAnewLearnsFromWhatTheOneBeforeHadForeseen() {
    ErrorPool pool = new ErrorPool();
    Calibration calibration = new Calibration(pool);
    double before = pool.above(0.025);
    for (int days = 5; days < 25; days++) {
      SplittableRandom random = new SplittableRandom(4);
      LoadForecaster forecaster = new LoadForecaster(0, 0.95, Duration.ofHours(1), calibration);
      for (int hour = 0; hour <= 24 * days; hour++) {
        forecaster.observe(hour * HOUR_MILLIS, random.nextDouble(90, 110));
      }
      forecaster.refit();
      Expectation _ = forecaster.ahead(Duration.ofHours(1));
    }
    assertTrue(pool.above(0.025) < 0.95 * before, before + ", then " + pool.above(0.025));
  }

  private static double rhythm(int minute) {
    return 1000 + 400 * Math.sin(minute * 2 * Math.PI / DAY);
  }
}
