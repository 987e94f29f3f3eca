package io.starling.node.cli.forecast;

import io.starling.node.admin.LayoutReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.operate.OneCluster;
import io.starling.node.scaling.RequestRates;
import io.starling.node.settings.HostAndPort;
import io.starling.node.table.Table;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling history import}: seeds the history of segments from a log. */
@Command(
    name = "import",
    header = "Seed the history of a running cluster from a log of requests.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nFILE is CSV with TIMESTAMP,KEY or TIMESTAMP,KEY,COUNT, the output of Redis MONITOR,"
          + " or a series of total load; it may be gzipped. See docs/reference/input-files.md.",
      "%nImports each segment's request counts per minute for the last two days, and per"
          + " hour for the last eight weeks. History that the cluster measured itself is kept."
          + " The total of the last 15 days also goes to the scaling advice."
    },
    footer = {
      "%nExamples:",
      "    starling history import requests.csv.gz",
      "    starling history import last-year.csv --shift-days 364 --dry-run",
      "%nExit codes: 0 imported for all segments, 1 failed or incomplete, 2 usage error."
    })
final class HistoryImportCommand implements Callable<Integer> {
  private static final int LINES_TO_A_LOOK = 1 << 16;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--shift-days",
      paramLabel = "DAYS",
      defaultValue = "0",
      description =
          "Add this many days to all times. Whole weeks preserve weekdays. Default:"
              + " ${DEFAULT-VALUE}.")
  private int shiftDays;

  @Option(names = "--dry-run", description = "Summarise the log without importing it.")
  private boolean dryRun;

  @Option(
      names = "--key",
      paramLabel = "C",
      description = "Name or number (from 1) of the column with the keys. Default: detected.")
  private @Nullable String key;

  @Option(
      names = "--column",
      paramLabel = "C",
      description = "Name or number (from 1) of the column with the counts or the total load.")
  private @Nullable String column;

  @Option(
      names = "--total",
      paramLabel = "MEASURE",
      description =
          "The file holds the load of all keys together: count (per step) or rate (per second).")
  private TotalLoad.@Nullable Measure total;

  @Mixin private TableOptions format = new TableOptions();

  @Parameters(paramLabel = "FILE", description = "Request log or load series.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws CommandFailedException, IOException {
    StatusReport cluster = OneCluster.seenFrom(admin.client()).status(/* withSegments= */ true);
    SegmentLayout layout =
        cluster.featureLevel() < FeatureLevel.ELASTIC
            ? new SegmentLayout(cluster.totals().segments())
            : SegmentLayout.ofText(LayoutReport.fetch(admin.client(), secret.text()).encoded());
    LoggedLoad load = new LoggedLoad(System.currentTimeMillis());
    PrintWriter out = spec.commandLine().getOut();
    long left = read(layout, load);
    if (load.segments().isEmpty()) {
      throw new CommandFailedException(
          "%s has no data from the last eight weeks (%d lines skipped): see --shift-days"
              .formatted(file, left));
    }
    out.printf(
        "%s to %s, %d segments of %d; %d lines are too old, or in the future%n",
        Instant.ofEpochMilli(load.firstMillis()),
        Instant.ofEpochMilli(load.lastMillis()),
        load.segments().size(),
        layout.segmentCount(),
        left);
    if (!load.hasWholeMinute()) {
      format
          .hints()
          .warnings()
          .accept(file + ": only whole minutes are imported, and the log covers none");
    }
    boolean all = dryRun || tell(cluster, load, out);
    if (!dryRun) {
      importTotals(cluster, load.totalRates(), out);
    }
    out.flush();
    return all ? 0 : 1;
  }

  /** Counts what is in the log; answers how many lines are of no time that is remembered. */
  private long read(SegmentLayout layout, LoggedLoad load) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    long shiftMillis = Duration.ofDays(shiftDays).toMillis();
    long lines = 0;
    long left = 0;
    try (Table table = Table.open(file, format.hints(), AccessLog.BYTES_MAX)) {
      AccessLog log = total == null ? new AccessLog(table, key, column) : null;
      if (log == null || log.isTotals()) {
        TotalLoad totals = new TotalLoad(table, column, total);
        lines = totals.size();
        left = totals.addTo(load, layout.segmentCount(), shiftMillis);
      } else {
        for (AccessLog.Line line = log.next(); line != null; line = log.next()) {
          left +=
              load.add(layout.segmentOfKey(line.key()), line.atMillis() + shiftMillis, line.count())
                  ? 0
                  : 1;
          if (++lines % LINES_TO_A_LOOK == 0) {
            err.printf("\r%d lines, %d %%", lines, table.percentRead());
            err.flush();
          }
        }
      }
    }
    err.printf("\r%d lines read%n", lines);
    err.flush();
    return left;
  }

  /**
   * Backups get the history too, because they forecast their own part of the load. One that misses
   * it asks its primary within ten minutes.
   */
  private boolean tell(StatusReport cluster, LoggedLoad load, PrintWriter out)
      throws CommandFailedException {
    TreeMap<Integer, NodeReport> primaries = new TreeMap<>();
    for (SegmentReport segment : cluster.segments()) {
      primaries.put(segment.segment(), OneCluster.node(cluster, segment.primary()));
    }
    List<NodeReport> answering = new ArrayList<>(cluster.nodes());
    int told = 0;
    String why = "";
    for (SegmentReport segment : cluster.segments()) {
      if (!load.segments().contains(segment.segment())) {
        continue;
      }
      byte[] history = load.history(segment.segment());
      NodeReport primary = Objects.requireNonNull(primaries.get(segment.segment()));
      Optional<String> failure = send(primary, segment, history);
      told += failure.isEmpty() ? 1 : 0;
      why = failure.map(text -> "; last failure: " + text).orElse(why);
      for (NodeReport node : List.copyOf(answering)) {
        boolean isBackup = !node.equals(primary) && segment.members().contains(node.id());
        if (isBackup && send(node, segment, history).isPresent()) {
          answering.remove(node);
        }
      }
    }
    out.printf("history imported for %d of %d segments%s%n", told, load.segments().size(), why);
    return told == load.segments().size();
  }

  /** Returns the failure, if any. */
  private Optional<String> send(NodeReport node, SegmentReport segment, byte[] history)
      throws CommandFailedException {
    HostAndPort address = OneCluster.adminOf(node);
    Map<String, String> parameters =
        Map.of(
            "segment", Integer.toString(segment.segment()),
            "history", Base64.getEncoder().encodeToString(history));
    try {
      String _ = admin.client().at(address).act("history-import", parameters, secret.text());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(address + ": " + e.getMessage());
    }
  }

  /** A node that misses the totals, as one of an earlier release does, later asks a peer. */
  private void importTotals(StatusReport cluster, List<RequestRates> totals, PrintWriter out)
      throws CommandFailedException {
    if (totals.isEmpty()) {
      return;
    }
    int reached = 0;
    for (NodeReport node : cluster.nodes()) {
      HostAndPort address = OneCluster.adminOf(node);
      try {
        for (RequestRates part : totals) {
          String _ =
              admin.client().at(address).act("demand-import", part.toParameters(), secret.text());
        }
        reached++;
      } catch (IOException e) {
        format
            .hints()
            .warnings()
            .accept(address + " did not import the total load: " + e.getMessage());
      }
    }
    out.printf(
        "total load imported for the scaling advice on %d of %d nodes%n",
        reached, cluster.nodes().size());
  }
}
