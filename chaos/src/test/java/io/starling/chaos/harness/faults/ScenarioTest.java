package io.starling.chaos.harness.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ScenarioTest {
  @Test
  void isNamedByStateAndFault() {
    for (Scenario scenario : Scenario.all()) {
      assertEquals(List.of(scenario), Scenario.ofWord(scenario.word()));
    }
  }

  @Test
  void happensWhileClientsWriteIfNothingElseIsSaid() {
    assertEquals(List.of(new Scenario(State.WRITING, Fault.KILL_ALL)), Scenario.ofWord("kill-all"));
  }

  @Test
  void canBeEveryStateOrEveryFault() {
    assertEquals(State.values().length, Scenario.ofWord("all/kill").size());
    assertEquals(Fault.values().length, Scenario.ofWord("moving/all").size());
    assertEquals(Scenario.all(), Scenario.ofWord("all/all"));
  }

  @Test
  void canBeSeveralFaultsAtOnceButOneOfTheNetwork() {
    Scenario both = new Scenario(State.MOVING, List.of(Fault.KILL, Fault.DISK_FULL));
    assertEquals(List.of(both), Scenario.ofWord("moving/kill+disk-full"));
    assertEquals("moving/kill+disk-full", both.word());
    assertTrue(both.needs(Means.DISK) && both.needs(Means.SIGNALS) && !both.needs(Means.NETWORK));
    assertThrows(IllegalArgumentException.class, () -> Scenario.ofWord("loss+delay"));
  }

  @Test
  void losesAZoneAndNothingElse() {
    assertEquals(State.values().length - 1, Scenario.ofWord("all/zone-loss").size());
    assertTrue(Scenario.ofWord("zone-loss").getFirst().isPossible());
    for (String word : List.of("failing-over/zone-loss", "zone-loss+partition")) {
      Scenario tooMuch = Scenario.ofWord(word).getFirst();
      assertFalse(tooMuch.isPossible(), word);
      assertTrue(tooMuch.obstacle().isPresent(), word);
    }
  }

  @Test
  void takesSoManyNodesThatSomethingGoesWrong() {
    assertEquals(
        List.of(1, 2, 3, 2, 2), nodes("kill", "partition", "ring", "moving/ring", "storm"));
    assertEquals(List.of(2), nodes("failing-over/kill"));
  }

  private static List<Integer> nodes(String... words) {
    return Stream.of(words).map(word -> Scenario.ofWord(word).getFirst().nodesMin()).toList();
  }

  @Test
  void namesWhatThereIs() {
    var fault = assertThrows(IllegalArgumentException.class, () -> Scenario.ofWord("explode"));
    assertTrue(fault.getMessage().startsWith("unknown fault \"explode\"; expected kill, restart,"));
    var state = assertThrows(IllegalArgumentException.class, () -> Scenario.ofWord("calm/kill"));
    assertTrue(state.getMessage().startsWith("unknown state \"calm\"; expected idle, writing,"));
  }
}
