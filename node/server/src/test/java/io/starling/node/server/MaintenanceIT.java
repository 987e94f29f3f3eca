package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.EventsReport;
import io.starling.node.admin.MaintenanceReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MaintenanceIT {
  private static final long HOUR = 3_600_000;

  @TempDir private Path data;

  private static Map<String, String> window(String node, long fromHours) {
    long from = System.currentTimeMillis() + fromHours * HOUR;
    return new TreeMap<>(
        Map.of("name", "kernel", "node", node, "from", "" + from, "to", "" + (from + HOUR)));
  }

  private static void assertRefused(
      AdminClient client, String action, Map<String, String> parameters, String reason) {
    String message =
        assertThrows(IOException.class, () -> client.act(action, parameters, null)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private static NodeReport own(StatusReport status) {
    return status.nodes().stream()
        .filter(node -> node.id().equals(status.nodeId()))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isSafe(StatusReport status) {
    return status.maintenance().stream().anyMatch(MaintenanceReport::safeToStop);
  }

  @Test
  void oneOfThreeNodesGivesUpItsRolesUntilTheEventIsRemoved() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of());
        RealNode second = first.join(data.resolve("2"), Map.of());
        RealNode third = first.join(data.resolve("3"), Map.of())) {
      String id =
          first.await(status -> status.ready() && status.totals().underReplicated() == 0).nodeId();
      AdminClient client = new AdminClient(first.admin());
      client.act("maintenance-add", window(id, 0), null);
      assertRefused(
          client, "maintenance-add", window(second.awaitReady(3).nodeId(), 0), "overlaps");
      StatusReport safe = first.await(MaintenanceIT::isSafe);
      assertEquals(0, own(safe).primaries());
      assertEquals(safe.totals().segments(), own(safe).copies());
      third.await(MaintenanceIT::isSafe);
      first.stop();
      try (RealNode again = first.restart()) {
        again.await(MaintenanceIT::isSafe);
        assertTrue(again.page("/api/weight").contains("draining"));
        client.act("event-remove", Map.of("name", "kernel"), null);
        again.awaitPage("/api/weight", page -> page.contains("serving"));
      }
    }
  }

  @Test
  void invalidWindowsAreRefusedAndASingleNodeIsNeverSafeToStop() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of())) {
      String id = node.await(StatusReport::ready).nodeId();
      AdminClient client = new AdminClient(node.admin());
      assertRefused(client, "maintenance-add", window("nobody", 0), "0 nodes match");
      assertRefused(client, "maintenance-add", window(id, -2), "already ended");
      assertRefused(client, "event-add", window(id, 0), "maintenance-add");
      client.act("maintenance-add", window(id, 0), null);
      node.await(status ->
          status.maintenance().stream().anyMatch(each -> each.detail().contains("majority")));
      assertEquals(
          id, EventsReport.read(client.act("events", Map.of(), null)).events().getFirst().node());
    }
  }
}
