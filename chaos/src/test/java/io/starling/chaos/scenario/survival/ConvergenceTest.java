package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.BootId;
import io.starling.storage.directory.DataDirectory;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.id.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has files of segments 0 and 2. */
final class ConvergenceTest {
  private static final String NODE = "a".repeat(32);
  private static final String OTHER = "b".repeat(32);

  @TempDir private Path data;

  @Test
  void findsFilesOfSegmentsOfWhichANodeIsNoMember() {
    try (DataDirectory directory =
            DataDirectory.open(data, new NodeId(1, 1), BootId.ofThisMachine());
        StoreCatalogue stores =
            StoreCatalogue.open(
                directory.segments(), PreviousStop.NONE, bytes -> true, (segment, key) -> {})) {
      stores.create(0);
      stores.create(2);
      assertEquals(List.of(), Convergence.filesOfOthers(data, status(NODE, OTHER, NODE)));
      List<String> left = Convergence.filesOfOthers(data, status(NODE, NODE, OTHER));
      assertEquals(1, left.size(), left::toString);
      assertTrue(left.getFirst().startsWith("00002-"), left::toString);
    }
  }

  /**
   * @param members one for each segment
   */
  private static StatusReport status(String... members) {
    List<SegmentReport> segments = new ArrayList<>();
    for (String member : members) {
      segments.add(
          new SegmentReport(
              segments.size(), 0, 0, 1, member, List.of(member), List.of(), SegmentState.OPEN));
    }
    return new StatusReport(
        "1.0",
        "0".repeat(32),
        NODE,
        /* ready= */ true,
        List.of(),
        new SegmentTotals(members.length, members.length, 0, 0, 0, 0),
        List.of(),
        List.of(),
        segments);
  }
}
