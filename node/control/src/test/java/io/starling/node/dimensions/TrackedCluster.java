package io.starling.node.dimensions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.events.EventRegistry;
import io.starling.node.events.EventTarget;
import io.starling.node.events.PlannedEvent;
import io.starling.node.events.Repetition;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.sketch.SampleDistance;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trackers of three nodes under sampled random traffic, in virtual time. */
final class TrackedCluster {
  static final KeyPatterns PATTERNS = KeyPatterns.parse("t:<tenant>:p:<product>");
  static final int SEGMENTS = 24;
  static final List<NodeId> NODES = List.of(new NodeId(1, 1), new NodeId(2, 2), new NodeId(3, 3));

  final List<DimensionTracker> trackers =
      Stream.generate(() -> new DimensionTracker(PATTERNS, SEGMENTS)).limit(3).toList();
  final List<DimensionSampler> samplers =
      trackers.stream().map(DimensionTracker::newSampler).toList();
  final int[] primaries = IntStream.range(0, SEGMENTS).map(segment -> segment % 3).toArray();
  final EventRegistry events = new EventRegistry();
  final Set<Integer> down = new TreeSet<>();
  long now = 20_000 * 86_400_000L;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<Flow, Double> rates = new LinkedHashMap<>();

  private record Flow(String tenant, int segment) {}

  void setRate(String tenant, int segment, double perSecond) {
    rates.put(new Flow(tenant, segment), perSecond);
  }

  void announce(String value, int inSeconds, int forSeconds, double factor) {
    DimensionValue target = DimensionValue.parse(value);
    long from = now + 1000L * inSeconds;
    assertTrue(
        events.merge(
            List.of(
                new PlannedEvent(
                    new KnownEvent("sale", from, from + 1000L * forSeconds, factor),
                    Repetition.NONE,
                    new EventTarget.Dimension(target.dimension(), target.value()),
                    false,
                    now,
                    null)),
            now));
  }

  void run(int seconds) {
    for (int second = 0; second < seconds; second += 5) {
      rates.forEach(this::sample);
      now += StepCounts.STEP_MILLIS;
      EventSchedule schedule = EventSchedule.of(events, PATTERNS.dimensions(), now);
      Map<NodeId, StepCounts> parts = new TreeMap<>();
      for (int node = 0; node < 3; node++) {
        parts.put(NODES.get(node), trackers.get(node).endStep(5, schedule));
      }
      down.forEach(node -> parts.remove(NODES.get(node)));
      for (DimensionTracker tracker : trackers) {
        tracker.notePrimaries(Arrays.stream(primaries).mapToObj(NODES::get).toList(), now);
        tracker.record(parts, now);
      }
    }
  }

  private void sample(Flow flow, double perSecond) {
    byte[] key = ("t:" + flow.tenant() + ":p:1").getBytes(UTF_8);
    double expected = 5 * perSecond / SampleDistance.MEAN;
    for (double at = random.nextExponential(); at < expected; at += random.nextExponential()) {
      samplers.get(primaries[flow.segment()]).sampled(flow.segment(), key, random.nextInt(4) == 0);
    }
  }

  DimensionsReport report() {
    return trackers.getFirst().report(List.of("tenant"), 10, Duration.ofMinutes(15));
  }

  DimensionsReport.Value tenant(String name) {
    return report().dimensions().getFirst().values().stream()
        .filter(each -> each.value().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** The factors of a segment's events, as its primary sees them. */
  double[] factors(int segment) {
    return trackers.get(primaries[segment]).segmentEvents().of(segment).stream()
        .mapToDouble(KnownEvent::factor)
        .toArray();
  }
}
