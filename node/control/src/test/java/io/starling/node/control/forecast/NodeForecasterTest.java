package io.starling.node.control.forecast;

import static io.starling.forecast.calendar.KnownEvent.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.events.RateSchedule;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.Demand;
import io.starling.node.load.ExpectedDemand;
import io.starling.node.load.RequestRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NodeForecasterTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  /** Half past eight in the evening, UTC. */
  private static final long NOW = 20_000 * DAY + 20 * HOUR + 30 * MINUTE;

  private static final ForecasterSettings AN_HOUR =
      new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15));

  private final LoadHistoryStore book = new LoadHistoryStore();
  private final List<KnownEvent> announced = new ArrayList<>();
  private final NodeForecaster forecaster =
      new NodeForecaster(book, AN_HOUR, new SegmentRisks(), segment -> announced);

  NodeForecasterTest() {
    forecaster.run(NOW - HOUR, TreeSet::new);
  }

  /** Three reads to each write, of 100 bytes, for five days up to now. */
  private void remember(int segment, LongToDoubleFunction commandsPerSecondAt) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    Sample<SegmentQuantity> sample = new Sample<>();
    for (long at = NOW - 5 * DAY; at < NOW; at += MINUTE) {
      double commands = 60 * commandsPerSecondAt.applyAsDouble(at);
      history.add(
          sample
              .of(60)
              .with(SegmentQuantity.READS, 0.75 * commands)
              .with(SegmentQuantity.WRITES, 0.25 * commands)
              .with(SegmentQuantity.BYTES_IN, 25 * commands)
              .with(SegmentQuantity.BYTES_OUT, 75 * commands),
          at + MINUTE);
    }
    book.merge(new HistoryPart(segment, HistoryCodec.encode(history, 0)), NOW);
  }

  private static double fromNineToTen(long at) {
    return at % DAY / HOUR == 21 ? 1_000 : 100;
  }

  @Test
  void knowsAnHourBeforeWhatComesEveryDay() {
    SplittableRandom random = new SplittableRandom(1);
    remember(3, at -> fromNineToTen(at) * random.nextDouble(0.95, 1.05));
    forecaster.run(NOW, TreeSet::new);
    Demand expected = forecaster.of(3).getFirst().demand();
    assertNotNull(expected);
    assertEquals(1_000, expected.commands(), 200);
    assertEquals(0.25, expected.writes() / expected.commands(), 0.01);
    assertEquals(25, expected.bytesIn() / expected.commands(), 1);
  }

  @Test
  void reckonsWithWhatWasAnnounced() {
    SplittableRandom random = new SplittableRandom(3);
    remember(3, at -> 100 * random.nextDouble(0.95, 1.05));
    announced.add(new KnownEvent("sale", NOW + 30 * MINUTE, NOW + 3 * HOUR, 4));
    forecaster.run(NOW, TreeSet::new);
    Demand expected = forecaster.of(3).getFirst().demand();
    assertNotNull(expected);
    assertEquals(400, expected.commands(), 40);
  }

  /** Forecasts a load of 100 with a daily event that adds 900 from nine to ten. */
  private NodeForecaster withDailyRate() {
    remember(3, NodeForecasterTest::fromNineToTen);
    long nine = NOW + 30 * MINUTE;
    RateSchedule daily =
        new RateSchedule(
            LongStream.rangeClosed(-5, 1)
                .mapToObj(day -> nine + day * DAY)
                .map(from -> new RateSchedule.Period(from, from + HOUR, 675, 225))
                .toList());
    NodeForecaster informed =
        new NodeForecaster(
            book,
            AN_HOUR,
            new SegmentRisks(),
            new Announcements() {
              @Override
              public List<KnownEvent> of(int segment) {
                return List.of();
              }

              @Override
              public RateSchedule rates() {
                return daily;
              }

              @Override
              public RateSchedule rates(int segment) {
                return daily;
              }
            });
    informed.run(NOW - HOUR, TreeSet::new);
    informed.run(NOW, TreeSet::new);
    return informed;
  }

  private static double commands(NodeForecaster forecaster, int horizon, double present, long at) {
    var predictions = forecaster.predict(3, at);
    return predictions.get(horizon).persistence() * present
        + predictions.get(horizon).offset()
        + forecaster.added(3, predictions, at).get(horizon).commands();
  }

  @Test
  void anAnnouncedRateCountsOnceAlthoughTheHistoryShowsItEveryDay() {
    NodeForecaster informed = withDailyRate();
    assertEquals(100, commands(informed, 1, 100, NOW), 10);
    assertEquals(1_000, commands(informed, 2, 100, NOW), 20);
    ExpectedDemand expected = informed.of(3).getFirst();
    assertEquals(new RequestRate(675, 225), expected.added());
    assertEquals(100, expected.demand() == null ? 100 : expected.demand().commands(), 20);
  }

  @Test
  void aRunningRateIsNotAddedToTheLoadThatShowsIt() {
    assertEquals(1_000, commands(withDailyRate(), 0, 1_000, NOW + 35 * MINUTE), 20);
  }

  @Test
  void aPausePutsOffFitsForAnIntervalButNoEvent() {
    remember(3, NodeForecasterTest::fromNineToTen);
    announced.add(new KnownEvent("sale", NOW + 15_000, NOW + 2 * MINUTE, 40));
    forecaster.run(NOW - 59 * MINUTE, TreeSet::new);
    forecaster.pause(true);
    forecaster.run(NOW - 50 * MINUTE, TreeSet::new);
    assertEquals(AN_HOUR.nothing(), forecaster.of(3));
    assertEquals(40, forecaster.predict(3, NOW).getFirst().persistence());
    forecaster.run(NOW, TreeSet::new);
    assertNotNull(forecaster.of(3).getFirst().demand());
  }

  @Test
  void anEventCountsOnANewNodeThatHasFittedNothing() {
    NodeForecaster fresh =
        new NodeForecaster(book, AN_HOUR, new SegmentRisks(), segment -> announced);
    announced.add(new KnownEvent("sale", NOW + 15_000, NOW + 2 * MINUTE, 40));
    fresh.run(NOW, TreeSet::new);
    assertEquals(
        List.of(40.0, 1.0, 1.0),
        fresh.predict(3, NOW).stream().map(Prediction::persistence).toList());
    assertEquals(15, fresh.untilNextEvent(NOW).orElseThrow().toSeconds());
    assertTrue(fresh.untilNextEvent(NOW + MINUTE).isEmpty());
  }

  /** It begins before the next round would. */
  @Test
  void reckonsAtOnceWithWhatIsAnnouncedOnShortNotice() {
    SplittableRandom random = new SplittableRandom(3);
    remember(3, at -> 100 * random.nextDouble(0.95, 1.05));
    Announcements late =
        new Announcements() {
          @Override
          public List<KnownEvent> of(int segment) {
            return announced;
          }

          @Override
          public long edition() {
            return announced.size();
          }
        };
    NodeForecaster told = new NodeForecaster(book, AN_HOUR, new SegmentRisks(), late);
    told.run(NOW - HOUR, TreeSet::new);
    told.run(NOW, TreeSet::new);
    assertNull(told.of(3).getFirst().demand());
    announced.add(new KnownEvent("sale", NOW + 10 * MINUTE, NOW + 3 * HOUR, 4));
    told.run(NOW + 1_000, TreeSet::new);
    Demand expected = told.of(3).getFirst().demand();
    assertNotNull(expected);
    assertEquals(400, expected.commands(), 40);
  }

  @Test
  void reckonsWithWhatBeginsAndEndsBeforeTheHourIsOver() {
    SplittableRandom random = new SplittableRandom(3);
    remember(3, at -> 100 * random.nextDouble(0.95, 1.05));
    announced.add(new KnownEvent("match", NOW + 10 * MINUTE, NOW + 50 * MINUTE, 4));
    forecaster.run(NOW, TreeSet::new);
    Demand expected = forecaster.of(3).getFirst().demand();
    assertNotNull(expected);
    assertEquals(400, expected.commands(), 40);
  }

  @Test
  void anEventOfWhichNothingIsKnownChangesNothing() {
    SplittableRandom random = new SplittableRandom(2);
    double[] walk = {500};
    remember(3, at -> walk[0] = Math.max(10, walk[0] * random.nextDouble(0.97, 1.031)));
    announced.add(new KnownEvent("première", NOW + 30 * MINUTE, NOW + 3 * HOUR, UNKNOWN));
    forecaster.run(NOW, TreeSet::new);
    assertNull(forecaster.of(3).getFirst().demand());
  }

  /** Of two segments, the one with three times the load of the other counts three times as much. */
  @Test
  void tellsWhatAnEventDidToAllThatThisNodeLeads() {
    KnownEvent past = new KnownEvent("sale", NOW - 50 * HOUR, NOW - 40 * HOUR, UNKNOWN);
    remember(1, at -> past.covers(at) ? 400 : 100);
    remember(2, at -> past.covers(at) ? 600 : 300);
    TreeMap<String, SeenEffect> seen = new TreeMap<>();
    NodeForecaster telling =
        new NodeForecaster(
            book,
            AN_HOUR,
            new SegmentRisks(),
            new Announcements() {
              @Override
              public List<KnownEvent> of(int segment) {
                return List.of(past);
              }

              @Override
              public void seen(String kind, SeenEffect effect) {
                seen.put(kind, effect);
              }
            });
    telling.run(NOW - HOUR, TreeSet::new);
    telling.run(NOW, () -> new TreeSet<>(List.of(1, 2)));
    SeenEffect sale = seen.get("sale");
    assertNotNull(sale);
    assertEquals(past.toMillis(), sale.untilMillis());
    assertEquals(2.5, sale.factor(), 0.3);
  }

  @Test
  void claimsNothingOfWhatHasNoPattern() {
    SplittableRandom random = new SplittableRandom(2);
    double[] walk = {500};
    remember(3, at -> walk[0] = Math.max(10, walk[0] * random.nextDouble(0.97, 1.031)));
    forecaster.run(NOW, TreeSet::new);
    ExpectedDemand nearest = forecaster.of(3).getFirst();
    assertNull(nearest.demand());
  }

  @Test
  void expectsNothingOfASegmentWithoutHistory() {
    forecaster.run(NOW, TreeSet::new);
    assertEquals(List.of(3600, 21_600, 86_400), forecaster.momentsSeconds());
    assertEquals(
        List.of(ExpectedDemand.STAYS, ExpectedDemand.STAYS, ExpectedDemand.STAYS),
        forecaster.of(9));
  }

  @Test
  void expectsSomethingOnceAllWereLookedAtAFewEachSecond() {
    for (int segment = 0; segment < 8; segment++) {
      remember(segment, NodeForecasterTest::fromNineToTen);
    }
    for (int second = 0; second < 3; second++) {
      assertEquals(8, unseen());
      forecaster.run(NOW + 1_000L * second, TreeSet::new);
    }
    assertEquals(0, unseen());
  }

  @Test
  void leavesTheFutureAloneWhileTheNodeStarts() {
    NodeForecaster fresh =
        new NodeForecaster(book, AN_HOUR, new SegmentRisks(), segment -> announced);
    remember(1, NodeForecasterTest::fromNineToTen);
    fresh.run(NOW, TreeSet::new);
    fresh.run(NOW + 2 * MINUTE, TreeSet::new);
    assertEquals(ExpectedDemand.STAYS, fresh.of(1).getLast());
    fresh.run(NOW + 3 * MINUTE, TreeSet::new);
    assertNotNull(fresh.of(1).getLast().demand());
  }

  @Test
  void looksAtOnceAtASegmentThatIsNew() {
    remember(1, NodeForecasterTest::fromNineToTen);
    forecaster.run(NOW, TreeSet::new);
    remember(2, NodeForecasterTest::fromNineToTen);
    assertEquals(1, unseen());
    forecaster.run(NOW + 1_000, TreeSet::new);
    assertEquals(0, unseen());
  }

  /** Segments of which not even the next day was looked at. */
  private int unseen() {
    return (int)
        book.segments().stream()
            .filter(segment -> forecaster.of(segment).getLast().equals(ExpectedDemand.STAYS))
            .count();
  }

  @Test
  void aNodeThatDoesNotLookAheadHasNoMoments() {
    NodeForecaster none =
        new NodeForecaster(
            book,
            new ForecasterSettings(Duration.ZERO, Duration.ofMinutes(15)),
            new SegmentRisks(),
            segment -> announced);
    remember(3, NodeForecasterTest::fromNineToTen);
    none.run(NOW, TreeSet::new);
    assertEquals(List.of(), none.momentsSeconds());
    assertEquals(List.of(), none.of(3));
  }

  @Test
  void anEventEntersEachHorizonWhenItComesWithinReach() {
    remember(3, at -> 100);
    announced.add(new KnownEvent("sale", NOW + 20 * MINUTE, NOW + 30 * MINUTE, 4));
    forecaster.run(NOW, TreeSet::new);
    assertArrayEquals(new double[] {100, 100, 400}, predicted(NOW, 100), 5);
    assertArrayEquals(new double[] {400, 400, 100}, predicted(NOW + 16 * MINUTE, 100), 5);
    assertArrayEquals(new double[] {400, 100, 100}, predicted(NOW + 26 * MINUTE, 400), 5);
  }

  private double[] predicted(long atMillis, double current) {
    return forecaster.predict(3, atMillis).stream()
        .mapToDouble(each -> each.persistence() * current + each.offset())
        .toArray();
  }

  @Test
  void anImportedLogTakesTheMixOfReadsAndWritesThatWasMeasured() {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    Sample<SegmentQuantity> sample = new Sample<>();
    for (long at = NOW - 2 * DAY; at < NOW; at += MINUTE) {
      boolean measured = at >= NOW - 5 * MINUTE;
      history.add(
          measured
              ? sample.of(60).with(SegmentQuantity.WRITES, 180).with(SegmentQuantity.BYTES_IN, 9e3)
              : sample.of(60).with(SegmentQuantity.READS, 6_000),
          at + MINUTE);
    }

    assertEquals(1, UsualDemand.of(history).ofOneCommand().writes(), 0.01);
  }
}
