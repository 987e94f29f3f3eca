package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.admin.NodeReport;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling hotkeys}: the keys that are used most. */
@Command(
    name = "hotkeys",
    header = "Show the most requested keys and their trend.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach node samples one command in sixteen. Rates cover the last ten seconds.",
      "SHARE is the key's share of its segment's commands. TREND compares with the last"
          + " five minutes."
    },
    footer = {
      "%nExamples:",
      "    starling hotkeys --limit 5",
      "    starling hotkeys --json | jq '.[0].keys[0]'",
      "%nExit codes: 0 all nodes responded, 1 a node did not, 2 usage error."
    })
public final class HotKeysCommand implements Callable<Integer> {

  /** By so much rates change by chance. */
  private static final double STEADY = 1.5;

  private static final double NEW = 10;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--limit",
      paramLabel = "KEYS",
      defaultValue = "20",
      description = "Number of keys to show. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Mixin private JsonOption json = new JsonOption("Print the full report of each node as JSON.");

  @Override
  public Integer call() throws CommandFailedException, IOException {
    PrintWriter err = spec.commandLine().getErr();
    List<HotKeysReport> reports = new ArrayList<>();
    boolean all = true;
    for (NodeReport node : OneCluster.seenFrom(admin.client()).status(false).nodes()) {
      try {
        AdminClient client = admin.client().at(OneCluster.adminOf(node));
        reports.add(HotKeysReport.read(client.act("hotkeys", Map.of(), secret.text())));
      } catch (IOException e) {
        err.printf("request to %s failed: %s%n", OneCluster.adminOf(node), e.getMessage());
        all = false;
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? Json.pretty(reports) + "\n" : text(reports, limit));
    out.flush();
    err.flush();
    return all ? 0 : 1;
  }

  /** A key, and the node that tells of it. */
  private record ReportedKey(String node, HotKeyReport key) {
    double perSecond() {
      return key.readsPerSecond() + key.writesPerSecond();
    }
  }

  static String text(List<HotKeysReport> reports, int limit) {
    List<ReportedKey> all = new ArrayList<>();
    reports.forEach(
        report -> report.keys().forEach(key -> all.add(new ReportedKey(report.node(), key))));
    if (all.isEmpty()) {
      return "No key is used more than a few times a second.\n";
    }
    all.sort(Comparator.comparingDouble(ReportedKey::perSecond).reversed());
    TextTable table =
        new TextTable("<KEY", ">SEGMENT", "<NODE", ">READS/S", ">WRITES/S", ">SHARE", "<TREND");
    for (ReportedKey told : all.subList(0, Math.min(Math.max(0, limit), all.size()))) {
      table.row(
          told.key().key(),
          String.valueOf(told.key().segment()),
          StatusText.shortened(told.node()),
          Quantity.count(told.key().readsPerSecond()),
          Quantity.count(told.key().writesPerSecond()),
          Math.round(100 * told.key().share()) + "%",
          trend(told.perSecond(), told.key().usualPerSecond()));
    }
    return table.toString();
  }

  private static String trend(double now, double usual) {
    if (now > NEW * usual) {
      return "new";
    } else if (now > STEADY * usual) {
      return "rising";
    }
    return now * STEADY < usual ? "falling" : "steady";
  }
}
