package io.starling.node.load;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.RelatedSegments;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Computes this node's load once a second from event loop and machine measurements. Published
 * results may be read from any thread; all other methods belong to one thread.
 */
public final class LoadTracker {
  private static final int LAGS_MAX = 5;

  /** As a multiple of the evaluation time. Longer pauses have another cause. */
  private static final double PAUSE_MAX = 3;

  private final TreeMap<Integer, SegmentSeries> series = new TreeMap<>();
  private final List<LoopSeries> byLoop = new ArrayList<>();
  private final WorkCost cost = new WorkCost();
  private final WriteAmplification amplification = new WriteAmplification();
  private final MachineSeries machine = new MachineSeries();
  private final LatencyWindow latency = new LatencyWindow();
  private final ArrayDeque<Long> lagNanos = new ArrayDeque<>();
  private final SegmentObserver observer;
  private final Expectations expectations;
  private Resources capacity = NodeLoad.UNKNOWN.capacity();
  private List<LoopMeasure> loops = List.of();
  private RelatedSegments related = RelatedSegments.NONE;
  private volatile NodeLoad load = NodeLoad.UNKNOWN;
  private volatile double commandsPerSecond;
  private volatile double unitSeconds;
  private volatile RequestPrices prices = RequestPrices.TYPICAL;

  /** A book that tells nobody of single measures, and expects that all stays as it is. */
  public LoadTracker() {
    this(observed -> {}, Expectations.NONE);
  }

  /**
   * @param observer told of each segment between two measures, while {@link #take} runs
   * @param expectations asked for each segment, likewise
   */
  public LoadTracker(SegmentObserver observer, Expectations expectations) {
    this.observer = observer;
    this.expectations = expectations;
  }

  /** How busy the node was when it was last measured; any thread. */
  public NodeLoad load() {
    return load;
  }

  /**
   * Commands a second on the segments that this node leads, between the last two measures and not
   * smoothed: at once 0 when clients have gone. Any thread.
   */
  public double commandsPerSecond() {
    return commandsPerSecond;
  }

  /** Processor time of a read of a small value, as it was learned; any thread. */
  public double unitSeconds() {
    return unitSeconds;
  }

  /** What further reads and writes cost; any thread. */
  public RequestPrices prices() {
    return prices;
  }

  /**
   * Takes what there is to tell now.
   *
   * @param capacity of the node at present
   * @param loops the last measure of each loop, in the order of the loops
   * @param latencyCounts of all commands since the start, by bucket
   */
  public void take(
      Resources capacity, MachineReading reading, List<LoopMeasure> loops, long[] latencyCounts) {
    measure(capacity, reading, loops, latencyCounts);
    project();
  }

  /** The first half of {@link #take}: updates the rates and notifies the observer. */
  public void measure(
      Resources capacity, MachineReading reading, List<LoopMeasure> loops, long[] latencyCounts) {
    this.capacity = capacity;
    this.loops = loops;
    machine.take(reading);
    latency.take(latencyCounts);
    takeLoops(loops);
    bookCoordination();
    takeSegments();
    noteLag(loops);
    forgetDeparted();
  }

  /** {@link #load} may not be projected for a while, and must name no segment without a price. */
  private void forgetDeparted() {
    List<SegmentLoad> staying =
        load.segments().stream().filter(each -> series.containsKey(each.segment())).toList();
    if (staying.size() < load.segments().size()) {
      publish(staying, load.ahead());
    }
  }

  /** Notes that a copy is arriving, whose disk writes are not the load of any segment. */
  public void receivingCopy() {
    amplification.skipInterval();
  }

  /** The second half of {@link #take}: combines the rates with the forecasts into {@link #load}. */
  public void project() {
    List<SegmentLoad> segments = new ArrayList<>();
    List<AheadSum> sums = expectations.momentsSeconds().stream().map(at -> new AheadSum()).toList();
    series.forEach((segment, each) -> {
      List<ExpectedDemand> expected = expectations.of(segment);
      SegmentLoad load = each.load(cost, amplification.factor(), prices, related, expectations);
      segments.add(load);
      for (int i = 0; i < sums.size(); i++) {
        sums.get(i).add(load.recent().here(), load.ahead().get(i).here(), expected.get(i));
      }
    });
    publish(segments, ahead(sums));
  }

  /** Like {@link #project}, but the segments keep the figures of its last call. */
  public void projectNode() {
    publish(load.segments(), load.ahead());
  }

  private void publish(List<SegmentLoad> segments, List<LoadAhead> ahead) {
    Resources used = machine.used(byLoop.stream().mapToDouble(LoopSeries::cores).sum());
    load =
        new NodeLoad(
            capacity,
            used,
            movable(used, segments),
            lagNanos.stream().mapToLong(Long::longValue).max().orElse(0) / 1e6,
            latency.p99Millis(),
            segments,
            roundTrips(loops),
            ahead,
            loopLoads(segments));
  }

  private List<LoopLoad> loopLoads(List<SegmentLoad> segments) {
    double[] booked = new double[byLoop.size()];
    for (SegmentLoad segment : segments) {
      booked[segment.segment() % booked.length] += segment.recent().here().cpu();
    }
    double[] latestCores = new double[booked.length];
    double[] latestWork = new double[booked.length];
    series.forEach((segment, each) -> {
      latestCores[segment % booked.length] += cost.cores(each.latest());
      latestWork[segment % booked.length] +=
          WorkCost.work(each.latest(), each.last().primary()).here();
    });
    return IntStream.range(0, booked.length)
        .mapToObj(loop ->
            byLoop
                .get(loop)
                .load(booked[loop], loopCapacity(), latestCores[loop], latestWork[loop]))
        .toList();
  }

  private double loopCapacity() {
    return LoopLoad.capacityCores(capacity.cpu(), loops.size());
  }

  /** This node's part of a forecast demand on a measured segment, and the resources it takes. */
  public SegmentUse price(int segment, Demand demand) {
    return Objects.requireNonNull(series.get(segment))
        .price(demand, expectations.readSplit(segment), cost, amplification.factor());
  }

  /**
   * The CPU cost of further commands, as a share of their price. Without a typical one, the recent
   * ones count.
   */
  public double marginalShare(int segment, Demand typical) {
    return cost.marginalShare(
        typical.commands() > 0 ? typical : Objects.requireNonNull(series.get(segment)).recent());
  }

  private List<LoadAhead> ahead(List<AheadSum> sums) {
    List<LoadAhead> ahead = new ArrayList<>();
    for (int i = 0; i < sums.size(); i++) {
      ahead.add(sums.get(i).after(expectations.momentsSeconds().get(i)));
    }
    return ahead;
  }

  /** Sets the co-access that {@link #project} uses. */
  public void relate(RelatedSegments related) {
    this.related = related;
  }

  private static Resources movable(Resources used, List<SegmentLoad> segments) {
    double cores = 0;
    double network = 0;
    double diskIo = 0;
    for (SegmentLoad segment : segments) {
      cores += segment.recent().here().cpu();
      network += segment.recent().here().network();
      diskIo += segment.recent().here().diskIo();
    }
    return new Resources(cores, used.memory(), used.disk(), network, diskIo);
  }

  private void takeLoops(List<LoopMeasure> loops) {
    for (int loop = 0; loop < loops.size(); loop++) {
      if (loop == byLoop.size()) {
        byLoop.add(new LoopSeries(loops.get(loop)));
      }
      byLoop.get(loop).take(loops.get(loop), machine.runnableShare(), loopCapacity());
    }
  }

  /** The local segments of the coordinated transactions also bear the share of the remote ones. */
  private void bookCoordination() {
    TreeMap<Integer, Long> nanos = new TreeMap<>();
    byLoop.forEach(loop -> loop.addCoordinatedNanos(nanos));
    double all = nanos.values().stream().mapToLong(Long::longValue).sum();
    nanos.keySet().retainAll(series.keySet());
    double local = nanos.values().stream().mapToLong(Long::longValue).sum();
    if (local > 0) {
      nanos.forEach((segment, own) ->
          Objects.requireNonNull(series.get(segment)).coordinated(own * all / local / 1e9));
    }
  }

  /** Divides a loop's pauses among its segments by evaluation time; returns the seconds booked. */
  private double bookPauses(LoopSeries loop) {
    TreeMap<Integer, Long> nanos = new TreeMap<>();
    for (SegmentMeasure now : loop.last().segments()) {
      SegmentSeries known = series.get(now.segment());
      if (known != null && known.isContinuedBy(now)) {
        nanos.put(now.segment(), now.count().since(known.last().count()).evaluatedNanos());
      }
    }
    double evaluated = nanos.values().stream().mapToLong(Long::longValue).sum() / 1e9;
    double ratio = Math.min(PAUSE_MAX, loop.pacedSeconds() / evaluated);
    nanos.forEach((segment, own) ->
        Objects.requireNonNull(series.get(segment)).paced(Math.round(own * ratio)));
    return evaluated * ratio;
  }

  private void takeSegments() {
    double units = 0;
    double commands = 0;
    double written = 0;
    double untimedCores = 0;
    double busiestCores = 0;
    double longest = 0;
    TreeSet<Integer> held = new TreeSet<>();
    for (LoopSeries loop : byLoop) {
      LoopMeasure now = loop.last();
      double seconds = loop.seconds();
      if (seconds > 0 && loop.pacedSeconds() > 0) {
        untimedCores += bookPauses(loop) / seconds;
      }
      for (SegmentMeasure measure : now.segments()) {
        held.add(measure.segment());
        Demand demand = take(measure, seconds, now);
        units += WorkCost.units(demand);
        untimedCores -= demand.extra().cores();
        written += demand.bytesWritten();
        commands += measure.primary() ? demand.commands() : 0;
      }
      if (seconds > 0) {
        untimedCores += loop.latestCores();
        busiestCores = Math.max(busiestCores, loop.latestCores());
        longest = Math.max(longest, seconds);
      }
    }
    if (longest > 0) {
      double busy = capacity.cpu() > 0 ? busiestCores / loopCapacity() : 0;
      cost.learn(units, untimedCores, busy, longest);
      amplification.learn(written, machine.diskWriteRate(), longest);
    }
    commandsPerSecond = commands;
    unitSeconds = cost.seconds(1);
    prices = RequestPrices.measured(cost, amplification);
    series.keySet().retainAll(held);
  }

  private Demand take(SegmentMeasure measure, double seconds, LoopMeasure loop) {
    SegmentSeries known = series.get(measure.segment());
    if (known == null || !known.isContinuedBy(measure)) {
      series.put(measure.segment(), new SegmentSeries(measure));
      amplification.skipInterval();
      return Demand.NONE;
    }
    if (seconds <= 0) {
      return Demand.NONE;
    }
    if (loop.change() == LoopMeasure.Change.DROP) {
      known.restartRecent();
    }
    SegmentMeasure before = known.last();
    Demand between = known.take(measure, seconds);
    double worked = seconds * cost.recordedCores(between);
    observer.observed(new ObservedSegment(before, measure, worked, seconds, loop.atMillis()));
    return between;
  }

  private void noteLag(List<LoopMeasure> loops) {
    if (lagNanos.size() == LAGS_MAX) {
      lagNanos.removeFirst();
    }
    lagNanos.addLast(loops.stream().mapToLong(LoopMeasure::lateNanos).max().orElse(0));
  }

  /** Of what several loops see of a peer the shortest: it waited least for a busy loop. */
  private static SortedMap<NodeId, Long> roundTrips(List<LoopMeasure> loops) {
    TreeMap<NodeId, Long> shortest = new TreeMap<>();
    loops.forEach(loop ->
        loop.roundTripNanos().forEach((peer, nanos) -> shortest.merge(peer, nanos, Math::min)));
    return Collections.unmodifiableSortedMap(shortest);
  }
}
