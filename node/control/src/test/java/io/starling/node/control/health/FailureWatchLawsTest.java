package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.Waits;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

@Tag("long")
class FailureWatchLawsTest {
  private static final int OTHERS = 4;

  /** A busy node: it waits, and now and then its disk takes its time. */
  private static final NodeHealth BUSY =
      new NodeHealth(new Waits(0.9, 0.05, 0.8), 0.05, 0.86, 0.12, 100, 0, 0.4, 150, 0.9);

  /**
   * Something that happens to other nodes and is no failure.
   *
   * @param nodes a bit for each
   * @param stops whether they are told to stop, and not cut off
   */
  record Incident(int nodes, boolean stops, int seconds) {
    void begin(Neighbours others) {
      each(others, node -> others.says(node, stops ? NodeLifecycle.STOPS : NodeLifecycle.STAYS));
      each(others, others::vanishes);
    }

    void end(Neighbours others) {
      each(others, stops ? others::beginsAnew : others::returns);
    }

    private void each(Neighbours others, Consumer<NodeId> what) {
      IntStream.range(0, OTHERS)
          .filter(i -> (nodes >> i & 1) == 1)
          .mapToObj(others::node)
          .forEach(what);
    }
  }

  @Provide
  Arbitrary<List<Incident>> incidents() {
    return Combinators.combine(
            Arbitraries.integers().between(1, (1 << OTHERS) - 1),
            Arbitraries.of(true, false),
            Arbitraries.frequencyOf(
                Tuple.of(9, Arbitraries.integers().between(1, 299)),
                Tuple.of(1, Arbitraries.integers().between(300, 900))))
        .as(Incident::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(30);
  }

  /**
   * Whether one is cut off, or this node from all: who was missed was well all the time. Only if it
   * takes long, one that is cut off by itself counts as one that has failed.
   */
  @Property(tries = 200)
  void noPartitionsAndNoPlannedStopsMakeANodeLeave(@ForAll("incidents") List<Incident> incidents) {
    Neighbours others = new Neighbours(OTHERS);
    for (Incident incident : incidents) {
      assertStays(others, 30);
      incident.begin(others);
      assertStays(others, incident.seconds);
      incident.end(others);
    }
    assertStays(others, 600);
    boolean brief = incidents.stream().allMatch(incident -> incident.seconds < 300);
    assertTrue(!brief || others.watch().model().equals(FailureModel.UNTAUGHT), "it has learned");
  }

  private static void assertStays(Neighbours others, int seconds) {
    for (int passed = 0; passed < seconds; passed += 30) {
      Optional<NodeId> evacuee = others.pass(30, BUSY);
      assertNotEquals(Optional.of(Neighbours.SELF), evacuee);
      assertTrue(others.watch().own().risk() < 0.2, "risk " + others.watch().own().risk());
    }
  }
}
