package io.starling.node.cli;

import io.starling.node.table.TableHints;
import io.starling.node.table.TableHints.DateOrder;
import io.starling.node.table.TableHints.DecimalMark;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for what a table leaves ambiguous: the same in every command that reads one. */
public final class TableOptions {
  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--time-column",
      paramLabel = "C",
      description =
          "Name or number (from 1) of the column with the times, or none. Default: detected.")
  private @Nullable String timeColumn;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "Time zone for timestamps without one, such as Europe/Berlin. Default: UTC.")
  private ZoneId zone = ZoneOffset.UTC;

  @Option(
      names = "--date-order",
      paramLabel = "ORDER",
      description = "For dates such as 01/02/2026: dmy, mdy or ymd. Default: detected.")
  private @Nullable DateOrder dateOrder;

  @Option(
      names = "--decimal",
      paramLabel = "MARK",
      description = "For numbers such as 1,234: point or comma. Default: detected.")
  private @Nullable DecimalMark decimal;

  /** The options as given; warnings go to standard error. */
  public TableHints hints() {
    return new TableHints(timeColumn, dateOrder, decimal, zone, this::warn);
  }

  private void warn(String warning) {
    CommandLine command = spec == null ? null : spec.commandLine();
    PrintWriter err =
        command == null
            ? new PrintWriter(System.err, true, StandardCharsets.UTF_8)
            : command.getErr();
    err.println("warning: " + warning);
    err.flush();
  }
}
