package io.starling.chaos.simulation.plans;

import static io.starling.chaos.simulation.plans.FakeCluster.move;
import static io.starling.chaos.simulation.plans.FakeCluster.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.plans.Excerpt.Part;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExcerptTest {
  private static final String[] NODES = "0 1 2 3 4 5 6 7 8 9 a b c d e f".split(" ");

  /** Segment n is on the nodes n, n + 1 and n + 2. */
  private static KnownCluster ring() {
    FakeCluster ring = new FakeCluster().nodes(NODES);
    for (int i = 0; i < NODES.length; i++) {
      ring.segment(NODES[i], NODES[(i + 1) % 16], NODES[(i + 2) % 16]);
    }
    return new KnownCluster(ring.status());
  }

  private static List<Excerpt> excerpts(String... moves) throws Exception {
    KnownCluster cluster = ring();
    return Excerpt.of(PlanCheck.follow(PlanFile.read(plan(moves)), cluster), cluster);
  }

  @Test
  void aFewMovesComeWithWhatMakesAClusterOfThem() throws Exception {
    Excerpt only = excerpts(move(1, "4"), move(2, "3"), move(3, "0")).getFirst();
    assertEquals(6, only.nodes().size());
    assertEquals(
        List.of(1, 2, 3, 0), only.segments().stream().map(Part::segment).toList(), "one beside");
  }

  @Test
  void everyMoveOfALargePlanIsInOneOfThem() throws Exception {
    List<String> moves = new ArrayList<>();
    for (int i = 0; i < NODES.length; i++) {
      moves.add(move(i, NODES[(i + 8) % 16]));
    }
    List<Excerpt> excerpts = excerpts(moves.toArray(String[]::new));
    assertEquals(
        16,
        excerpts.stream()
            .flatMap(excerpt -> excerpt.segments().stream())
            .mapToInt(part -> part.steps().size())
            .sum());
    assertTrue(
        excerpts.size() > 1 && excerpts.stream().allMatch(each -> each.nodes().size() <= 12));
  }

  @Test
  void nothingIsCutOutForAPlanThatMovesNothing() throws Exception {
    assertEquals(List.of(), excerpts());
  }
}
