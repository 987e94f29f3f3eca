package io.starling.node.weight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.NodeLifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class NodeWeightTest {
  private static final WeightSignals HEALTHY = new WeightSignals(0, 0, 1);

  private long now = -5;
  private final NodeWeight weight = new NodeWeight(Duration.ofSeconds(3), now);

  @Test
  void rampsUpAfterAStartAndAfterACancelledDrain() {
    assertEquals(0, weight.read(Availability.SERVING).percent());
    assertEquals(List.of(1, 34, 67, 100, 100), run(5, HEALTHY, Availability.SERVING));
    assertEquals(0, weight.read(Availability.DRAINING).percent());
    run(1, HEALTHY, Availability.DRAINING);
    assertEquals(List.of(34, 67, 100), run(3, HEALTHY, Availability.SERVING));
  }

  @Test
  void aClosedSegmentOnlyDelaysTheStart() {
    WeightSignals oneClosed = new WeightSignals(0, 0, 0.75);
    assertEquals(Collections.nCopies(9, 0), run(9, oneClosed, Availability.SERVING));
    assertEquals(List.of(1, 26, 50, 75), run(4, oneClosed, Availability.SERVING));
  }

  @Test
  void aSuddenRiskLowersTheWeightGradually() {
    run(5, HEALTHY, Availability.SERVING);
    assertEquals(List.of(95, 90, 85), run(3, new WeightSignals(0, 0.9, 1), Availability.SERVING));
  }

  @Property
  void aLeavingNodeDrainsUnlessItIsTheLastResort(@ForAll NodeLifecycle lifecycle) {
    assertEquals(lifecycle.isLeaving(), Availability.of(lifecycle, true) != Availability.SERVING);
    assertEquals(
        lifecycle == NodeLifecycle.STOPS,
        Availability.of(lifecycle, false) != Availability.SERVING);
  }

  @Test
  void aPolledNodeGivesNoticeOfItsStop() {
    run(1, HEALTHY, Availability.SERVING);
    weight.poll(Availability.SERVING, now);
    assertEquals(NodeWeight.STOP_NOTICE, weight.stop(now + NodeWeight.POLL_EXPIRY.toNanos() - 1));
    assertEquals(
        new NodeWeight.Reading(Availability.STOPPING, 0), weight.read(Availability.SERVING));
  }

  @Test
  void aNodeThatNoBalancerPollsStopsAtOnce() {
    run(1, HEALTHY, Availability.SERVING);
    assertEquals(Duration.ZERO, weight.stop(now));
  }

  @Test
  void aNodeThatHasLongReportedDrainStopsAtOnce() {
    run(1, HEALTHY, Availability.SERVING);
    weight.poll(Availability.SERVING, now);
    now += NodeWeight.POLL_EXPIRY.toNanos();
    weight.poll(Availability.DRAINING, now);
    assertEquals(Duration.ZERO, weight.stop(now));
  }

  private List<Integer> run(int seconds, WeightSignals signals, Availability wanted) {
    List<Integer> percents = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      now += 1_000_000_000;
      weight.update(signals, wanted, now);
      percents.add(weight.read(wanted).percent());
    }
    return percents;
  }
}
