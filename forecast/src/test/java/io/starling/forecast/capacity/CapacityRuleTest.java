package io.starling.forecast.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.capacity.CapacityPlan.State;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Strategy;
import io.starling.forecast.shed.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CapacityRuleTest {
  private static final double LIMIT = 10e9;
  private static final double RATE = 1e6;

  private final TreeMap<String, NodeSpace> spaces = new TreeMap<>();
  private final TreeMap<String, String> zones = new TreeMap<>();
  private final List<MoveCopy<String>> queued = new ArrayList<>();
  private Policy policy = Policy.of(Strategy.BALANCED);
  private TransferSpeed speed = TransferSpeed.limitedTo(RATE);
  private PastMoves moved = PastMoves.NONE;

  /** Node a is full in 1,000 s. It shares its segments with b, and only segment 1 grows. */
  CapacityRuleTest() {
    spaces.put("a", memory(9e9, RATE));
    spaces.put("b", memory(1e9, RATE));
    spaces.put("c", memory(2e9, 0));
    spaces.put("d", memory(3e9, 0));
  }

  private static SizeForecast size(double bytes, double rate) {
    return SizeForecast.of(bytes, 8, at -> rate * at, at -> 0.2 * rate * at);
  }

  private static NodeSpace memory(double bytes, double rate) {
    return new NodeSpace(new Space(size(bytes, rate), LIMIT), new Space(size(0, 0), 1e15));
  }

  private CapacityRule<String> rule() {
    return new CapacityRule<>(policy, Duration.ofHours(1));
  }

  private CapacityPlan<String> plan() {
    ResourceVector none = ResourceVector.ZERO;
    View<String> view =
        new View<>(
            "a",
            1_000,
            spaces.keySet().stream()
                .map(id ->
                    new NodeView<>(
                        id, zones.getOrDefault(id, id), none, none, LIMIT, true, false, 0, 0, 0, 0))
                .toList(),
            IntStream.range(0, 2)
                .mapToObj(segment ->
                    new SegmentView<>(
                        segment,
                        "a",
                        List.of("a", "b"),
                        List.of(),
                        none,
                        none,
                        4e8,
                        0,
                        moved,
                        List.of(),
                        List.of()))
                .toList(),
            Past.NONE);
    return rule()
        .decide(
            view,
            new CapacityInput<>(
                spaces::get,
                segment -> size(4e8, segment * RATE),
                queued,
                segment -> queued.stream().noneMatch(each -> each.segment() == segment),
                speed))
        .orElseThrow();
  }

  private List<String> starting() {
    return plan().starting().stream()
        .map(each -> each.move().segment() + ">" + each.move().to())
        .toList();
  }

  @Test
  void movesTheGrowingSegmentToTheEmptiestNode() {
    assertEquals(List.of("1>c"), starting());
  }

  @Test
  void doesTheSameForTheDisk() {
    spaces.replaceAll((id, space) -> new NodeSpace(space.disk(), space.memory()));
    assertEquals(Resource.DISK, plan().resource());
    assertEquals(List.of("1>c"), starting());
  }

  @Test
  void waitsWhileCopiesAreFastAndStartsOnceASmallOneWasSlow() {
    speed = TransferSpeed.limitedTo(50e6);
    assertEquals(State.NOT_DUE, plan().state());
    assertEquals(List.of(), starting());
    speed = speed.measured(10e6, 15);
    assertEquals(List.of("1>c"), starting());
  }

  @Test
  void startsEarlierAtAHigherConfidence() {
    speed = TransferSpeed.limitedTo(3e6);
    assertEquals(0.02, plan().probability(), 0.01);
    assertEquals(State.NOT_DUE, plan().state());
    policy = policy.withConfidence(0.99);
    assertEquals(State.DUE, plan().state());
  }

  @Test
  void countsQueuedCopiesAndGrowthDuringTheTransfer() {
    speed = TransferSpeed.limitedTo(4e6);
    assertEquals(140, plan().transferSeconds(), 3);
    queued.add(new MoveCopy<>(0, "b", "d"));
    assertEquals(105 + 175, plan().transferSeconds(), 3);
  }

  @Test
  void avoidsATargetThatGrows() {
    spaces.put("c", memory(2e9, 3 * RATE));
    assertEquals(List.of("1>d"), starting());
  }

  @Test
  void keepsCopiesInDifferentZones() {
    zones.put("c", "b");
    assertEquals(List.of("1>d"), starting());
  }

  @Test
  void respectsTheCooldown() {
    moved = new PastMoves(0, 1);
    assertEquals(List.of(), plan().needed());
  }

  @Test
  void movesNothingIfAllNodesFill() {
    spaces.replaceAll((id, space) -> memory(id.equals("a") ? 8e9 : 7.8e9, 10 * RATE));
    assertEquals(State.CLUSTER_FILLS, plan().state());
  }

  @Test
  void objectsToACopyTowardsANodeThatHasLessButFillsFirst() {
    assertTrue(rule().hastensFilling(memory(8e9, 0), memory(5e9, RATE), size(1e9, 0)));
    assertFalse(rule().hastensFilling(memory(8e9, RATE), memory(5e9, RATE), size(1e9, 0)));
    assertFalse(rule().hastensFilling(memory(8e9, 0), memory(5e9, 0), size(1e9, 0)));
  }

  @Test
  void namesTheNodesThatFillSoonAndBeforeTheCluster() {
    assertEquals(List.of("a"), CapacityRule.fillingFirst(spaces, Duration.ofHours(1)));
    spaces.replaceAll((id, space) -> memory(9e9, RATE));
    assertEquals(List.of(), CapacityRule.fillingFirst(spaces, Duration.ofHours(1)));
  }

  @Test
  void usesAnAssumedRateUntilACopyIsMeasured() {
    speed = TransferSpeed.limitedTo(50e6).assuming(RATE);
    assertEquals(State.DUE, plan().state());
    speed = speed.measured(4e8, 15);
    assertEquals(State.NOT_DUE, plan().state());
  }
}
