package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.world.SkewedClock;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.status.Resources;
import io.starling.node.control.forecast.ForecasterSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A run whose nodes balance themselves.
 *
 * @param policy which all nodes share
 * @param cores of each machine, as a multiple of the smallest
 * @param reads that each segment is asked a second whatever clients do, of its primary
 * @param forecaster how far nodes look ahead, if they do
 * @param campaigns what is announced of each segment
 */
record LoadCharacter(
    Policy policy,
    List<Double> cores,
    List<Double> reads,
    ForecasterSettings forecaster,
    List<List<Campaign>> campaigns) {
  /**
   * Something that somebody has said will change the load of a segment.
   *
   * @param factor by which it does: forecasts may be wrong
   */
  record Campaign(KnownEvent announced, double factor) {}

  private static final ForecasterSettings NO_FORECASTS =
      new ForecasterSettings(Duration.ZERO, Duration.ofSeconds(1));

  /** One of so many runs with a load has nodes that look ahead: learning takes its time. */
  private static final int FORECASTS_ONE_OF = 3;

  private static final double FACTOR_MAX = 8;

  /** Of a machine of the smallest size: some clients that ask without a pause are felt. */
  private static final Resources SMALLEST = new Resources(0.03, 10e6, 1e9, 1e6);

  /** Minutes of rest are seen by one of so many runs only: they cost as much as all the others. */
  private static final int PATIENT_ONE_OF = 6;

  /** In which a change of load has become part of what nodes count, see LoadTracker. */
  private static final Duration MEASURED = Duration.ofSeconds(60);

  /** Equal machines without background load. */
  static LoadCharacter idle(int machines, int segments) {
    return new LoadCharacter(
        Policy.of(Strategy.BALANCED),
        Collections.nCopies(machines, 1.0),
        Collections.nCopies(segments, 0.0),
        NO_FORECASTS,
        Collections.nCopies(segments, List.of()));
  }

  static LoadCharacter draw(int machines, int segments, RandomGenerator random) {
    boolean unequal = random.nextBoolean();
    double heaviest = random.nextInt(3) == 0 ? 0 : random.nextDouble(20, 1500);
    boolean forecasts = random.nextInt(FORECASTS_ONE_OF) == 0;
    return new LoadCharacter(
        policy(random),
        DoubleStream.generate(() -> unequal ? random.nextInt(1, 4) : 1)
            .limit(machines)
            .boxed()
            .toList(),
        DoubleStream.generate(() -> heaviest * cubed(random.nextDouble()))
            .limit(segments)
            .boxed()
            .toList(),
        forecasts ? forecaster(random) : NO_FORECASTS,
        Stream.generate(() -> forecasts ? campaigns(random) : List.<Campaign>of())
            .limit(segments)
            .toList());
  }

  private static ForecasterSettings forecaster(RandomGenerator random) {
    return new ForecasterSettings(
        Duration.ofSeconds(random.nextInt(1, 10)), Duration.ofSeconds(random.nextInt(2, 10)));
  }

  /** None, or one; nothing comes of some. */
  private static List<Campaign> campaigns(RandomGenerator random) {
    if (random.nextBoolean()) {
      return List.of();
    }
    long from = SkewedClock.WALL_ORIGIN_MILLIS + random.nextInt(3000, 30_000);
    long to = from + random.nextInt(2000, 20_000);
    double factor = random.nextDouble(1, FACTOR_MAX);
    return List.of(
        new Campaign(
            new KnownEvent("campaign", from, to, factor), random.nextInt(3) == 0 ? 1 : factor));
  }

  /** Few segments are heavy. */
  private static double cubed(double fraction) {
    return fraction * fraction * fraction;
  }

  /**
   * Whether segments may move on before it is measured what came of it. Such a cluster need not
   * come to rest.
   */
  boolean isHasty() {
    return policy.freeze().compareTo(MEASURED) < 0;
  }

  /** Much is quicker than it would be, for a run takes a minute at most. */
  private static Policy policy(RandomGenerator random) {
    boolean hasty = random.nextInt(PATIENT_ONE_OF) > 0;
    Strategy[] strategies = Strategy.values();
    Policy usual = Policy.of(strategies[random.nextInt(strategies.length)]);
    return new Policy(
        usual.balanceOn(),
        usual.band(),
        usual.nodeThreshold(),
        usual.segmentThreshold(),
        usual.minGain(),
        usual.costFactor(),
        usual.movesMax(),
        usual.batchMax(),
        hasty
            ? Duration.ofMillis(random.nextInt(1000, 10_000))
            : MEASURED.plusMillis(random.nextInt(0, 60_000)),
        Duration.ofMillis(random.nextInt(0, 3000)),
        Duration.ofMillis(random.nextInt(500, 10_000)),
        new Policy.Churn(
            Duration.ofMillis(random.nextInt(2000, 10_000)), random.nextInt(1, 9), 1e9),
        usual.bandwidthBytesPerSecond(),
        usual.addedLatencyMax(),
        usual.hotKeyShare());
  }

  Resources capacityOf(int machine) {
    return new Resources(
        SMALLEST.cpu() * cores.get(machine),
        SMALLEST.memory(),
        SMALLEST.disk(),
        SMALLEST.network() * cores.get(machine));
  }

  double readsOf(int segment, long wallMillis) {
    double factor = 1;
    for (Campaign campaign : campaigns.get(segment % campaigns.size())) {
      factor *= campaign.announced().covers(wallMillis) ? campaign.factor() : 1;
    }
    return segment < reads.size() ? factor * reads.get(segment) : 0;
  }

  /** What nodes know beforehand of a segment. */
  List<KnownEvent> announced(int segment) {
    return campaigns.get(segment % campaigns.size()).stream().map(Campaign::announced).toList();
  }
}
