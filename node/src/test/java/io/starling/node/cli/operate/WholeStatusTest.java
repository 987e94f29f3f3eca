package io.starling.node.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.LoadReport;
import io.starling.node.admin.LoadReport.MoveReport;
import io.starling.node.admin.LoadReport.MoveTotals;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Node a is asked; node b leads segment 1 and moves ten segments, and node c moves none. */
class WholeStatusTest {
  private final List<String> asked = new ArrayList<>();

  private static NodeReport node(String id, int told, int underWay) {
    List<MoveReport> moves =
        IntStream.range(0, told)
            .mapToObj(i -> new MoveReport(i, id, "a", "fill", "loading", 0, 9, 0, null, 0, 1, ""))
            .toList();
    MoveTotals totals = new MoveTotals(underWay, 0, 0, 0, false);
    LoadReport load = new LoadReport(List.of(), 0, 0, 0, 0, moves, totals, List.of(), List.of());
    return new NodeReport(id, "host", 1, 2, 3, 4, "", NodeHealth.ALIVE, 1, 1, 0, 0, 0, load);
  }

  private static StatusReport seenBy(
      String node, int movesOfB, boolean withSegments, String... learners) {
    SegmentReport segment =
        new SegmentReport(1, 0, 9, 3, "b", List.of("b"), List.of(learners), SegmentState.OPEN);
    return new StatusReport(
        "1",
        "cluster",
        node,
        true,
        List.of(),
        new SegmentTotals(1, 1, 0, 0, 0, 0),
        List.of(node("a", 0, 0), node("b", movesOfB, 10), node("c", 0, 0)),
        List.of(),
        withSegments ? List.of(segment) : List.of());
  }

  private StatusReport ask(NodeReport node) {
    asked.add(node.id());
    return seenBy("b", 10, true, "c");
  }

  private static int movesOfB(StatusReport report) {
    return report.nodes().get(1).load().moves().size();
  }

  @Test
  void whoHasMoreMovesThanItToldIsAskedForThem() {
    assertEquals(10, movesOfB(WholeStatus.of(seenBy("a", 8, false), this::ask)));
    assertEquals(List.of("b"), asked);
    WholeStatus.of(seenBy("a", 10, false), this::ask);
    assertEquals(List.of("b"), asked, "all was told");
  }

  @Test
  void thePrimaryIsAskedForItsLearners() {
    StatusReport whole = WholeStatus.of(seenBy("a", 10, true), this::ask);
    assertEquals(List.of("c"), whole.segments().get(0).learners());
  }

  @Test
  void whoDoesNotAnswerStaysAsItWasTold() {
    StatusReport seen = seenBy("a", 8, true);
    StatusReport whole =
        WholeStatus.of(
            seen,
            node -> {
              throw new IOException("no answer");
            });
    assertEquals(seen, whole);
  }
}
