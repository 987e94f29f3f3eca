package io.starling.node.cli.operate;

import io.starling.gossip.status.PaceReport;
import io.starling.node.admin.MovePaceReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.control.capacity.CapacityText;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.util.List;

/** The lines of {@code status} about the pace of moves. */
final class PaceText {

  private PaceText() {}

  /** A row for each node that copies, and a warning for each that is late; empty if none copies. */
  static String of(List<NodeReport> nodes) {
    TextTable table =
        new TextTable("<NODE", ">COPY RATE", "<SET BY", ">TO SEND", ">ENDS IN", "<DEADLINE");
    StringBuilder warnings = new StringBuilder();
    boolean any = false;
    for (NodeReport node : nodes) {
      MovePaceReport pace = node.load().moveTotals().pace();
      if (pace == null) {
        continue;
      }
      any = true;
      String name = StatusText.shortened(node.id());
      table.row(
          name,
          Quantity.bytes((long) pace.bytesPerSecond()) + "/s",
          limit(pace.limit()),
          pace.remainingBytes() == 0 ? "" : Quantity.bytes(pace.remainingBytes()),
          end(pace),
          deadline(pace));
      if (pace.late()) {
        warnings.append(
            "Warning: the moves of %s will end too late (%s)%n".formatted(name, deadline(pace)));
      }
    }
    return any ? "\n" + table.withoutEmptyColumns() + warnings : "";
  }

  private static String limit(String code) {
    return switch (code) {
      case "ceiling" -> "move-bandwidth";
      case "floor" -> "move-bandwidth-min";
      case "cpu" -> "client load";
      default -> code;
    };
  }

  private static String end(MovePaceReport pace) {
    Long seconds = pace.secondsLeft();
    if (seconds == null) {
      return pace.remainingBytes() == 0 ? "" : "?";
    }
    return seconds >= PaceReport.STALLED_SECONDS
        ? "stalled"
        : CapacityText.time(seconds.doubleValue());
  }

  private static String deadline(MovePaceReport pace) {
    Long seconds = pace.deadlineSeconds();
    if (seconds == null) {
      return "";
    }
    return pace.deadline()
        + (seconds == 0 ? ", overdue" : " in " + CapacityText.time(seconds.doubleValue()));
  }
}
