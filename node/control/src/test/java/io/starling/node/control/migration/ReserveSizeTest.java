package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReserveSizeTest {
  private static final long MB = 1_000_000;
  private static final long LEAST = 256 * MB;
  private static final long DISK = 1_000_000 * MB;

  private final ReserveSize size = new ReserveSize(id(1), LEAST);

  private static NodeId id(int low) {
    return new NodeId(0, low);
  }

  private static NodeStatus node(int low, long bytes, int copies, NodeLifecycle leave) {
    Resources capacity = new Resources(4, 1, 1, 1);
    return new NodeStatus(
        id(low),
        new Stamp(1, 1),
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, ""),
            Utilisation.IDLE,
            0,
            new Holdings(bytes, 1, 0, copies, 0, 0),
            leave,
            new LoadReport(capacity, Resources.NONE, Resources.NONE, 0, 0),
            Reserve.NONE,
            MovesReport.NONE,
            HealthReport.SOUND,
            List.of()));
  }

  private static NodeStatus node(int low, long bytes, int copies) {
    return node(low, bytes, copies, NodeLifecycle.STAYS);
  }

  @Test
  void isAsLargeAsItsOperatorWantsItWhereLittleIsKept() {
    List<NodeStatus> all = List.of(node(1, 10 * MB, 10), node(2, 10 * MB, 10));
    assertEquals(LEAST, size.bytes(all, 0, DISK));
  }

  /** With a share like the others' a node still takes part in the balance. */
  @Test
  void takesTheLargestCopiesWhateverTheirSize() {
    List<NodeStatus> all = List.of(node(1, 20_000 * MB, 10), node(2, 20_000 * MB, 10));
    assertTrue(size.bytes(all, 0, DISK) >= 2 * 2_000 * MB);
  }

  @Test
  void holdsTheShareOfANewcomer() {
    List<NodeStatus> all = List.of(node(1, 0, 0), node(2, 9_000 * MB, 90), node(3, 9_000 * MB, 90));
    assertEquals(6_000 * MB + 4 * 100 * MB, size.bytes(all, 0, DISK));
  }

  @Test
  void growsForWhatALeaverHolds() {
    NodeStatus leaver = node(3, 9_000 * MB, 90, NodeLifecycle.DRAINS);
    List<NodeStatus> all = List.of(node(1, 9_000 * MB, 90), node(2, 9_000 * MB, 90), leaver);
    assertEquals(4_500 * MB + 4 * 100 * MB, size.bytes(all, 0, DISK));
  }

  @Test
  void isNeverSmallerThanWhatWasGrantedNorLargerThanTheDisk() {
    List<NodeStatus> all = List.of(node(1, 0, 0), node(2, 9_000 * MB, 90));
    assertEquals(7_000 * MB, size.bytes(all, 7_000 * MB, DISK));
    assertEquals(300 * MB, size.bytes(all, 200 * MB, 100 * MB));
  }
}
