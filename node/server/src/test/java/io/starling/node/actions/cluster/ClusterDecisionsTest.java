package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterDecisionsTest {
  @Test
  void notesDoNotDisplaceAnOlderDecision() {
    ClusterDecisions.Row decision =
        new ClusterDecisions.Row(0, "a", -1, "drain", "moves", "Draining.", "");
    Stream<ClusterDecisions.Row> notes =
        IntStream.rangeClosed(1, 300)
            .mapToObj(i -> new ClusterDecisions.Row(i, "a", i, "note", "passed", "", ""));
    List<ClusterDecisions.Row> listed =
        ClusterDecisions.latest(Stream.concat(Stream.of(decision), notes)).decisions();
    assertEquals(300, listed.getFirst().atMillis());
    assertEquals(decision, listed.getLast());
  }
}
