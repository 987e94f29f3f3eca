package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.scenario.survival.Leaks.Thing;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Three nodes, each of which is restarted every few rounds and holds now more, now less. */
final class LeaksTest {
  private static final long SEED = 7;

  @Test
  void findsWhatGrowsALittleEachTimeAlthoughNodesAreRestarted() {
    Map<Thing, Double> kept =
        Map.of(
            Thing.FILES, 10.0,
            Thing.THREADS, 1.0,
            Thing.HEAP, 3.0,
            Thing.NATIVE, 12.0,
            Thing.DISK, 48.0);
    kept.forEach((thing, each) -> assertFalse(check(thing, each, 3).held(), thing::toString));
  }

  @Test
  void findsNothingWhereThingsOnlyComeAndGo() {
    Check check = check(Thing.FILES, 0, 3);
    assertTrue(check.held() && check.judged(), check::toString);
  }

  @Test
  void findsTheOneNodeThatLeaks() {
    assertFalse(check(Thing.FILES, 50, 1).held());
    assertFalse(check(Thing.HEAP, 12, 1).held());
  }

  @Test
  void canTellOfASingleNodeAfterTheRoundsThatItIsGiven() {
    Leaks leaks = new Leaks();
    for (int round = 0; round < Leaks.ROUNDS_MAX; round++) {
      assertFalse(leaks.check().judged(), "after " + round);
      leaks.add(new Leaks.Sample("node1", 1, round, Map.of()));
    }
    assertTrue(leaks.check().judged());
  }

  @Test
  void saysSoIfNothingLivedLongEnoughToTell() {
    Leaks leaks = new Leaks();
    for (int round = 0; round < 9; round++) {
      leaks.add(new Leaks.Sample("node1", round, round, Map.of(Thing.HEAP, 50.0 * round)));
    }
    assertFalse(leaks.check().judged());
    SurvivalReport report = SurvivalReportTest.report(List.of(), List.of(leaks.check()));
    assertTrue(report.held());
    assertTrue(report.text().contains("?       file, thread, memory"), report::text);
  }

  /**
   * @param kept that a node keeps of something in each round
   * @param leaking how many nodes do
   */
  private static Check check(Thing thing, double kept, int leaking) {
    SplittableRandom random = new SplittableRandom(SEED);
    Leaks leaks = new Leaks();
    for (int round = 0; round < 60; round++) {
      for (int node = 0; node < 3; node++) {
        int start = round / (4 + node);
        int age = round % (4 + node);
        // The first round of a process costs it more than any later one.
        double warmth = age == 0 ? 0 : 40;
        EnumMap<Thing, Double> held = new EnumMap<>(Thing.class);
        held.put(Thing.FILES, 300.0 + random.nextInt(40));
        held.put(Thing.THREADS, 40.0 + random.nextInt(2));
        held.put(Thing.HEAP, 60 + warmth + random.nextDouble(4));
        held.put(Thing.NATIVE, 90 + warmth + random.nextDouble(16));
        held.put(Thing.DISK, 500 + random.nextDouble(40));
        // Files on disk outlive who has made them.
        int rounds = thing == Thing.DISK ? round : age;
        held.merge(thing, node < leaking ? kept * rounds : 0, Double::sum);
        leaks.add(new Leaks.Sample("node" + node, 1_000L * node + start, round, held));
      }
    }
    return leaks.check();
  }
}
