package io.starling.forecast.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.risk.EvacuationRule.Standing;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class EvacuationRuleTest {
  private static final EvacuationRule RULE = EvacuationRule.USUAL;

  private final TreeMap<String, Standing> nodes = new TreeMap<>();

  private Optional<String> evacuee() {
    return RULE.evacuee(nodes);
  }

  private void sound(String... names) {
    for (String name : names) {
      nodes.put(name, new Standing(true, 0.01, false));
    }
  }

  @Test
  void leavesSoundNodesAlone() {
    sound("a", "b", "c");
    assertEquals(Optional.empty(), evacuee());
  }

  @Test
  void emptiesTheNodeThatIsLikelyToFail() {
    sound("a", "b", "c");
    nodes.put("b", new Standing(true, 0.5, false));
    assertEquals(Optional.of("b"), evacuee());
  }

  @Test
  void goesOnUntilTheNodeIsSoundAgain() {
    sound("a", "b", "c");
    nodes.put("b", new Standing(true, 0.2, true));
    assertEquals(Optional.of("b"), evacuee());
    nodes.put("b", new Standing(true, 0.19, true));
    assertEquals(Optional.empty(), evacuee());
  }

  @Test
  void doesNotTurnToAnotherNodeBeforeTheFirstIsSoundAgain() {
    sound("a", "b", "c", "d", "e");
    nodes.put("b", new Standing(true, 0.3, true));
    nodes.put("c", new Standing(true, 0.9, false));
    assertEquals(Optional.of("b"), evacuee());
  }

  @Test
  void beginsNothingWhileANodeIsAway() {
    sound("a", "b", "c");
    nodes.put("b", new Standing(true, 0.9, false));
    nodes.put("c", new Standing(false, 0, false));
    assertEquals(Optional.empty(), evacuee());
  }

  @Test
  void beginsNothingIfTheTroubleIsEverywhere() {
    nodes.put("a", new Standing(true, 0.9, false));
    nodes.put("b", new Standing(true, 0.8, false));
    nodes.put("c", new Standing(true, 0.7, false));
    assertEquals(Optional.empty(), evacuee());
  }

  @Test
  void beginsNothingWithFewerThanThreeNodes() {
    sound("a");
    nodes.put("b", new Standing(true, 0.9, false));
    assertEquals(Optional.empty(), evacuee());
  }

  @Test
  void refusesToEndWhereItBegins() {
    assertThrows(IllegalArgumentException.class, () -> new EvacuationRule(0.5, 0.5));
  }

  /**
   * Whatever was said before: carried out, the answer is the same again, and there is no second.
   */
  @Property
  void restsOnceItIsCarriedOut(@ForAll long seed, @ForAll @IntRange(min = 1, max = 12) int count) {
    SplittableRandom random = new SplittableRandom(seed);
    TreeMap<Integer, Standing> cluster = new TreeMap<>();
    for (int node = 0; node < count; node++) {
      cluster.put(
          node, new Standing(random.nextInt(10) > 0, random.nextDouble(), random.nextInt(5) == 0));
    }
    Optional<Integer> evacuee = RULE.evacuee(cluster);
    cluster.replaceAll((node, each) ->
        new Standing(each.present(), each.risk(), evacuee.equals(Optional.of(node))));
    assertEquals(evacuee, RULE.evacuee(cluster));
    assertTrue(evacuee.stream().allMatch(node -> cluster.get(node).risk() >= RULE.end()));
  }
}
