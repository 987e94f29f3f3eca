package io.starling.node.cli.operate;

import io.starling.node.admin.ExpenseReport;
import io.starling.node.admin.HotKey;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.json.Json;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling hotkeys}: the most requested keys. */
@Command(
    name = "hotkeys",
    header = "Show the most requested keys, and the most expensive commands, keys and clients.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach node samples one command in sixteen. Rates cover the last ten seconds.",
      "SHARE is the key's share of its segment's commands. TREND compares with the last"
          + " five minutes.",
      "CPU MS/S is the time of calls that took 100 microseconds or more, over about a minute."
    },
    footer = {
      "%nExamples:",
      "    starling hotkeys --limit 5",
      "    starling hotkeys --json | jq '.[0].keys[0]'",
      "%nExit codes: 0 all nodes responded, 1 a node did not, 2 usage error."
    })
public final class HotKeysCommand implements Callable<Integer> {

  /** A key whose rate has grown by more than this factor is shown as new. */
  private static final double NEW_FACTOR = 10;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--limit",
      paramLabel = "KEYS",
      defaultValue = "20",
      description = "Number of rows in each table. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Mixin private JsonOption json = new JsonOption("Print the full report of each node as JSON.");

  @Override
  public Integer call() throws CommandFailedException, IOException {
    PrintWriter err = spec.commandLine().getErr();
    List<HotKeysReport> reports = new ArrayList<>();
    boolean all =
        OneCluster.seenFrom(admin.client())
            .askEachNode(
                "hotkeys",
                Map.of(),
                secret.text(),
                (node, answer) -> reports.add(HotKeysReport.read(answer)),
                (node, reason) ->
                    err.printf("request to %s failed: %s%n", OneCluster.adminOf(node), reason));
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? Json.pretty(reports) + "\n" : text(reports, limit));
    out.flush();
    err.flush();
    return all ? 0 : 1;
  }

  static String text(List<HotKeysReport> reports, int limit) {
    ExpenseReport expensive = ExpenseReport.merge(reports);
    return mostUsed(reports, limit)
        + table("<EXPENSIVE COMMAND", expensive.commands(), limit)
        + table("<EXPENSIVE KEY", expensive.keys(), limit)
        + table("<EXPENSIVE CLIENT", expensive.clients(), limit);
  }

  private static String table(String title, List<ExpenseReport.Expense> expenses, int limit) {
    TextTable table = new TextTable(title, ">CPU MS/S");
    for (ExpenseReport.Expense each : expenses.subList(0, Math.clamp(limit, 0, expenses.size()))) {
      table.row(each.name(), String.format(Locale.ROOT, "%.2f", each.millisPerSecond()));
    }
    return expenses.isEmpty() ? "" : "\n" + table;
  }

  private static String mostUsed(List<HotKeysReport> reports, int limit) {
    List<HotKey> keys = HotKey.merge(reports);
    if (keys.isEmpty()) {
      return "No key is used more than a few times a second.\n";
    }
    TextTable table =
        new TextTable("<KEY", ">SEGMENT", "<NODE", ">READS/S", ">WRITES/S", ">SHARE", "<TREND");
    for (HotKey key : keys.subList(0, Math.clamp(limit, 0, keys.size()))) {
      HotKeyReport total = key.total();
      table.row(
          total.key(),
          String.valueOf(total.segment()),
          String.join(",", key.nodes().stream().map(StatusText::shortened).toList()),
          Quantity.count(total.readsPerSecond()),
          Quantity.count(total.writesPerSecond()),
          Math.round(100 * total.share()) + "%",
          trend(key));
    }
    return table.toString();
  }

  private static String trend(HotKey key) {
    if (key.perSecond() > NEW_FACTOR * key.total().usualPerSecond()) {
      return "new";
    } else if (key.isRising()) {
      return "rising";
    }
    return key.isFalling() ? "falling" : "steady";
  }
}
