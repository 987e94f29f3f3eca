package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.EventAddReport;
import io.starling.node.admin.EventsReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.forecast.EventCommand;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Events with reads and writes on a whole node, from the command to the node's forecast. */
@Tag("long")
class RateEventIT {
  @TempDir private Path data;

  private static String event(RealNode node, String arguments) {
    StringWriter out = new StringWriter();
    int exit =
        new CommandLine(new EventCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute((arguments + " --admin " + node.admin()).strip().split(" "));
    assertEquals(0, exit, out.toString());
    return out.toString();
  }

  @Test
  void anIdleNodeForecastsARateAndWarnsThatItCannotServeIt() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of())) {
      node.await(StatusReport::ready);
      Instant from = Instant.now().plusSeconds(600);
      String add = "add launch --from %s --to %s --reads 2e8".formatted(from, from.plusSeconds(60));
      EventAddReport report =
          RealNode.await(
              "the first load report",
              () -> Json.read(EventAddReport.class, event(node, add + " --json")),
              each -> each.estimate() != null);
      assertEquals("too_few_nodes", report.warnings().getFirst().code());
      assertTrue(event(node, add).contains("Warning: Too few nodes"));
      assertTrue(event(node, "").contains("+200.0 M"));
      node.await(status ->
          status.nodes().getFirst().load().ahead().stream().anyMatch(each -> each.cpu() > 50));
    }
  }

  @Test
  void anInvalidRateIsRefusedAndStoresNothing() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of())) {
      AdminClient client = new AdminClient(node.admin());
      for (String name : List.of("reads", "writes")) {
        for (String rate : List.of("-1", "0", "NaN", "Infinity", "1e10", "", "many")) {
          Map<String, String> event =
              new TreeMap<>(Map.of("name", "x", "from", "4102444800000", "to", "4102448400000"));
          event.put(name, rate);
          String said =
              assertThrows(IOException.class, () -> client.act("event-add", event, null))
                  .getMessage();
          assertTrue(said.startsWith("invalid event: ") && said.contains(name), said);
        }
      }
      assertEquals(List.of(), EventsReport.read(client.act("events", Map.of(), null)).events());
    }
  }
}
