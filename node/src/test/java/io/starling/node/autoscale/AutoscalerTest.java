package io.starling.node.autoscale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AwayReport;
import io.starling.node.admin.MaintenanceReport;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import io.starling.node.autoscale.Action.CancelDrain;
import io.starling.node.autoscale.Action.Drain;
import io.starling.node.autoscale.Action.Result;
import io.starling.node.autoscale.Action.Start;
import io.starling.node.autoscale.Action.Stop;
import io.starling.node.autoscale.Action.Wait;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nodes are named by their zone and a number. The limits are 3 to 6 nodes. */
class AutoscalerTest {
  private static final long HOUR = 3_600_000;

  private final SortedMap<String, NodeHealth> nodes = new TreeMap<>();
  private final List<AwayReport> absent = new ArrayList<>();
  private final Map<String, NodeAnswer> dissent = new TreeMap<>();
  private List<String> keep = List.of();
  private List<String> maintenance = List.of();
  private AutoscaleState state = AutoscaleState.INITIAL;
  private String silent = "";
  private int underReplicated;
  private int wanted = 3;
  private long now = 100 * HOUR;

  AutoscalerTest() {
    join("a1", "b1", "c1");
  }

  private void join(String... ids) {
    Stream.of(ids).forEach(id -> nodes.put(id, NodeHealth.ALIVE));
  }

  private NodeAnswer answer(String self) {
    List<NodeReport> reports =
        nodes.keySet().stream()
            .map(id ->
                new NodeReport(
                    id, id, 1, 2, 3, 4, id.substring(0, 1), nodes.get(id), 0, 0, 0, 0, 0, null))
            .toList();
    return new NodeAnswer(
        new StatusReport(
            "",
            "",
            self,
            true,
            List.of(),
            new SegmentTotals(8, 8, 0, underReplicated, 0, 0),
            reports,
            absent,
            List.of(),
            maintenance.stream()
                .map(id -> new MaintenanceReport(id, 0, 1, "down", false, ""))
                .toList(),
            FeatureLevel.LATEST,
            List.of(),
            List.of(),
            List.of()),
        new ScaleReport(
            nodes.size(), wanted, wanted, "", "", "", 3, 1, 0L, 1, maintenance, null, List.of()),
        self.equals("a1"));
  }

  /** One round. Without a result, the process dies during the action. */
  private Action step(Result result) {
    now += 1000;
    Observation cluster =
        NodeAnswer.merge(
                nodes.keySet().stream()
                    .filter(id -> !id.equals(silent))
                    .map(id -> dissent.getOrDefault(id, answer(id)))
                    .toList())
            .orElseThrow();
    Autoscaler.Decision decision =
        Autoscaler.decide(
            new AutoscaleSettings(
                3, 6, Duration.ofMinutes(20), Duration.ofHours(1), keep, List.of()),
            state,
            cluster,
            now);
    state = decision.state().before(decision.action(), now);
    state = result == null ? state : state.after(decision.action(), result, now);
    return decision.action();
  }

  private <T extends Action> T does(Class<T> kind) {
    Action action = step(Result.SUCCEEDED);
    return assertInstanceOf(kind, action, action::toString);
  }

  private void waits(String text) {
    String reason = does(Wait.class).reason();
    assertTrue(reason.contains(text), reason);
  }

  private void drainFourth() {
    join("a2");
    assertEquals("a2", does(Drain.class).node().id());
    nodes.put("a2", NodeHealth.DRAINING);
  }

  @Test
  void growsEvenlyAcrossZonesUpToTheMaximum() {
    wanted = 50;
    for (String zone : List.of("a", "b", "c")) {
      assertEquals(zone, does(Start.class).zone());
    }
    waits("3 started");
    join("a2", "b2", "c2");
    waits("no change");
  }

  @Test
  void givesUpAfterTwoNodesThatNeverJoin() {
    wanted = 4;
    for (Result result : Arrays.asList(null, Result.UNKNOWN)) {
      assertInstanceOf(Start.class, step(result));
      waits("to join");
      now += HOUR;
    }
    waits("never joined");
    state = state.reset();
    assertEquals(3, does(Start.class).number());
  }

  @Test
  void repeatsAFailedStartUnderItsNumberAfterAPause() {
    wanted = 4;
    Action first = step(Result.FAILED);
    waits("pausing");
    now += 30_000;
    assertEquals(first, does(Start.class));
  }

  @Test
  void stopsOnlyWhenEveryNodeSeesTheDrainComplete() {
    drainFourth();
    waits("to drain");
    dissent.put("b1", answer("b1"));
    nodes.put("a2", NodeHealth.DRAINED);
    waits("to drain");
    dissent.clear();
    does(Stop.class);
    waits("to leave");
    nodes.remove("a2");
    wanted = 1;
    waits("no change");
    assertFalse(state.inProgress());
  }

  @Test
  void repeatsADrainAndAStopThatWereInterrupted() {
    join("a2");
    assertEquals(step(null), does(Drain.class));
    nodes.put("a2", NodeHealth.DRAINED);
    Action stop = step(null);
    nodes.remove("a2");
    now += 30_000;
    assertEquals(stop, does(Stop.class));
  }

  @Test
  void takesADrainingNodeBackInsteadOfStartingOne() {
    drainFourth();
    wanted = 4;
    does(CancelDrain.class);
    waits("cancelled drain");
  }

  @Test
  void cancelsADrainThatDoesNotEnd() {
    drainFourth();
    now += HOUR;
    does(CancelDrain.class);
  }

  @Test
  void triesAnotherNodeAfterARefusedDrain() {
    join("a2", "b2");
    Action refused = step(Result.FAILED);
    does(CancelDrain.class);
    waits("pausing");
    now += 30_000;
    assertNotEquals(refused, does(Drain.class));
  }

  @Test
  void neverStopsANodeThatDiedWhileDraining() {
    drainFourth();
    nodes.remove("a2");
    waits("will not be stopped");
    now += HOUR;
    waits("no change");
  }

  @Test
  void removesNothingFromAnUnhealthyOrDividedCluster() {
    dissent.put("b1", answer("b1"));
    join("a2");
    waits("disagree");
    dissent.clear();
    silent = "a1";
    waits("does not answer");
    silent = "";
    underReplicated = 1;
    waits("missing copies");
  }

  @Test
  void oneNodesAdviceBlocksARemovalButStartsNothing() {
    join("a2");
    wanted = 6;
    dissent.put("b1", answer("b1"));
    wanted = 3;
    waits("no change");
  }

  @Test
  void replacesADeadNodeAfterItsGraceButNotFromAMinority() {
    nodes.remove("c1");
    absent.add(new AwayReport("c1", "", 59, 8, 0, 60));
    waits("no change");
    absent.set(0, new AwayReport("c1", "", 60, 8, 0, 60));
    does(Start.class);
    nodes.remove("b1");
    absent.add(new AwayReport("b1", "", 60, 8, 0, 60));
    waits("unreachable");
  }

  @Test
  void keepsContactsProtectedNodesAndTheLastOfAZone() {
    join("a2");
    keep = List.of("a2");
    waits("protected");
  }

  @Test
  void leavesADrainForMaintenanceAlone() {
    nodes.put("a2", NodeHealth.DRAINED);
    waits("no change");
    maintenance = List.of("a2");
    waits("maintenance");
    wanted = 4;
    waits("no change");
  }

  @Test
  void aNodeThatIsDownForMaintenanceCountsTowardTheMaximum() {
    wanted = 6;
    join("a2", "b2", "c2");
    waits("no change");
    maintenance = List.of("c2");
    nodes.remove("c2");
    waits("--max is reached");
  }

  @Test
  void keepsItsRulesUnderRandomFailures() {
    int stops = 0;
    for (int seed = 0; seed < 200; seed++) {
      stops += new AutoscalerTest().simulate(seed);
    }
    assertTrue(stops > 100, "stops: " + stops);
  }

  private int simulate(int seed) {
    Random random = new Random(seed);
    Set<String> machines = new TreeSet<>(nodes.keySet());
    Set<String> empty = new TreeSet<>();
    ArrayDeque<String> booting = new ArrayDeque<>();
    int stops = 0;
    for (int round = 0; round < 200; round++) {
      now += random.nextInt(300_000);
      String any = List.copyOf(nodes.keySet()).get(random.nextInt(nodes.size()));
      switch (random.nextInt(30)) {
        case 0, 1 -> wanted = 1 + random.nextInt(8);
        case 2 ->
            nodes.keySet().removeIf(id -> id.equals(any) && id.length() > 2 && nodes.size() > 1);
        case 3, 4, 5, 6 -> Optional.ofNullable(booting.poll()).ifPresent(this::join);
        default -> {
          if (nodes.replace(any, NodeHealth.DRAINING, NodeHealth.DRAINED)) {
            empty.add(any);
          }
        }
      }
      Result result =
          Arrays.asList(Result.SUCCEEDED, Result.SUCCEEDED, Result.FAILED, Result.UNKNOWN, null)
              .get(random.nextInt(5));
      Action action = step(result);
      if (result == Result.FAILED || (result != Result.SUCCEEDED && random.nextInt(5) == 0)) {
        continue;
      }
      switch (action) {
        case Start start -> {
          booting.add(start.zone() + "-" + start.number());
          assertTrue(machines.add(booting.getLast()) && machines.size() <= 6, "seed " + seed);
        }
        case Drain drain -> {
          nodes.replace(drain.node().id(), NodeHealth.ALIVE, NodeHealth.DRAINING);
          assertTrue(
              Collections.frequency(nodes.values(), NodeHealth.ALIVE)
                  >= Math.max(3, nodes.size() - 1),
              "seed " + seed);
        }
        case CancelDrain cancel -> {
          join(cancel.node().id());
          empty.remove(cancel.node().id());
        }
        case Stop stop -> {
          assertTrue(empty.contains(stop.node().id()), "seed " + seed);
          nodes.remove(stop.node().id());
          machines.remove(stop.node().id());
          stops++;
        }
        case Wait wait -> {}
      }
    }
    return stops;
  }
}
