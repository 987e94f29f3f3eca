package io.starling.node.cli.forecast;

import io.starling.node.admin.EventsReport;
import io.starling.node.admin.EventsReport.EventReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling event}: what was announced. */
@Command(
    name = "event",
    header = "Schedule load events and maintenance, so that segments move ahead of them.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = {EventAddCommand.class, EventRemoveCommand.class},
    description = {
      "%nWithout a subcommand, lists the events. Give an event's load multiplier or its reads and writes, or add"
          + " past events with the same name to have it learned. Any node accepts events."
    },
    footer = {
      "%nExamples:",
      "    starling event",
      "    starling event add sale --from 2026-11-27T08:00Z --to 2026-11-27T20:00Z --factor 3",
      "    starling event remove sale",
      "%nExit codes: 0 shown, 1 no node answers, 2 usage error."
    })
public final class EventCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws CommandFailedException {
    EventsReport report;
    try {
      String said = admin.client().act("events", Map.of(), secret.text());
      report = EventsReport.read(said);
    } catch (IOException e) {
      throw new CommandFailedException(
          admin.address() + " did not return the events: " + e.getMessage());
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? report.toJson() + "\n" : text(report));
    out.flush();
    return 0;
  }

  static String text(EventsReport report) {
    if (report.events().isEmpty()) {
      return "No events.\n";
    }
    boolean rates = report.events().stream().anyMatch(each -> each.reads() + each.writes() > 0);
    List<String> titles =
        new ArrayList<>(List.of("<NAME", "<FROM", "<TO", "<REPEAT", ">FACTOR", "<APPLIES TO"));
    if (rates) {
      titles.addAll(List.of(">READS/S", ">WRITES/S"));
    }
    TextTable table = new TextTable(titles.toArray(String[]::new));
    for (EventReport event : report.events()) {
      List<String> cells =
          List.of(
              event.name(),
              Instant.ofEpochMilli(event.fromMillis()).toString(),
              Instant.ofEpochMilli(event.toMillis()).toString(),
              event.repeat().equals("none") ? "" : event.repeat(),
              times(event),
              target(event),
              added(event.reads()),
              added(event.writes()));
      table.row(cells.subList(0, titles.size()).toArray(String[]::new));
    }
    return table.toString();
  }

  private static String added(double perSecond) {
    return perSecond > 0 ? "+" + Quantity.count(perSecond) : "";
  }

  private static String target(EventReport event) {
    String node = event.node();
    return node != null
        ? "node " + NodeId.parse(node)
        : Objects.requireNonNullElse(event.dimension(), event.firstSlot() + "-" + event.lastSlot());
  }

  private static String times(EventReport event) {
    if (event.node() != null) {
      return "";
    }
    if (event.factor() > 0) {
      return String.valueOf(event.factor());
    }
    return event.seen() > 0
        ? String.format(Locale.ROOT, "learned: %.2f", event.seen())
        : "to be learned";
  }
}
