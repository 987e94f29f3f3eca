package io.starling.node.control.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.events.MaintenanceWindow;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowConflictsTest {
  private static MaintenanceWindow window(int node, long from, long to) {
    return new MaintenanceWindow("x", new NodeId(0, node), from, to);
  }

  private static boolean conflicts(int nodes, int replicas, MaintenanceWindow... existing) {
    return WindowConflicts.find(List.of(window(0, 10, 20)), List.of(existing), nodes, replicas)
        .isPresent();
  }

  @ParameterizedTest
  @CsvSource({"3,3,true", "4,3,true", "5,3,false", "5,5,false", "2,1,true", "3,1,false"})
  void twoNodesMayBeOutOnlyIfMajoritiesRemain(int nodes, int replicas, boolean expected) {
    assertEquals(expected, conflicts(nodes, replicas, window(1, 19, 30)));
  }

  @Test
  void adjacentWindowsAndThoseOfOneNodeDoNotConflict() {
    assertFalse(conflicts(3, 3, window(1, 20, 30), window(2, 0, 10), window(0, 10, 20)));
  }

  @Test
  void onlyNodesThatAreOutAtTheSameMomentCount() {
    assertFalse(conflicts(5, 3, window(1, 0, 15), window(2, 15, 30)));
    assertTrue(conflicts(5, 3, window(1, 0, 16), window(2, 15, 30)));
  }
}
