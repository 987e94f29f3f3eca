package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.ChainsReport;
import io.starling.node.admin.ChainsReport.CommandChain;
import io.starling.node.admin.ChainsReport.SegmentChain;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.json.Json;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling chains}: the commands and segments that clients use one after the other. */
@Command(
    name = "chains",
    header = "Show common query chains and related segments.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nLists what follows what on one connection clearly more often than by chance, over all nodes. Rates are sampled one-minute averages.",
      "SHARE is how often FIRST is followed by THEN. CHANCE is the share that a random order would give."
    },
    footer = {
      "%nExamples:",
      "    starling chains --limit 5",
      "    starling chains --json | jq '.data.commands[0]'",
      "%nExit codes: 0 all nodes responded, 1 a node did not, 2 usage error."
    })
public final class ChainsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();
  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--limit",
      paramLabel = "ROWS",
      defaultValue = "20",
      description = "Number of rows in each table. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Mixin private JsonOption json = new JsonOption("Print the full report as JSON.");

  /** The response of {@code /api/cluster/chains}. */
  public record Response(ChainsReport data, List<MissingNode> missing) {}

  /** A node whose clients are not covered. */
  public record MissingNode(String node, String reason) {}

  @Override
  public Integer call() throws CommandFailedException, IOException {
    if (limit < 1) {
      throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
    }
    Response response = fetch();
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        json.isSet()
            ? Json.pretty(response) + "\n"
            : commands(response.data().commands()) + "\n" + segments(response.data().segments()));
    out.flush();
    PrintWriter err = spec.commandLine().getErr();
    for (MissingNode node : response.missing()) {
      err.printf("not included: node %s %s%n", StatusText.shortened(node.node()), node.reason());
    }
    err.flush();
    return response.missing().isEmpty() ? 0 : 1;
  }

  private Response fetch() throws CommandFailedException {
    AdminClient client = admin.client();
    try {
      return Json.read(Response.class, client.act("cluster/chains", Map.of(), secret.text()));
    } catch (IOException e) {
      throw new CommandFailedException(
          "request to %s failed: %s".formatted(client.address(), e.getMessage()));
    }
  }

  private String commands(List<CommandChain> rows) {
    if (rows.isEmpty()) {
      return "No command follows another clearly more often than by chance.\n";
    }
    TextTable table = new TextTable("<FIRST", "<THEN", ">PAIRS/S", ">SHARE", ">CHANCE");
    for (CommandChain row : rows.subList(0, Math.min(limit, rows.size()))) {
      table.row(
          row.first(),
          row.second(),
          Quantity.count(row.perSecond()),
          percent(row.share()),
          percent(row.chance()));
    }
    return "Query chains\n" + table;
  }

  private String segments(List<SegmentChain> rows) {
    if (rows.isEmpty()) {
      return "No segment follows another clearly more often than by chance.\n";
    }
    TextTable table =
        new TextTable(">FIRST", "<PRIMARY", ">THEN", "<PRIMARY", ">PAIRS/S", ">SHARE", ">CHANCE");
    for (SegmentChain row : rows.subList(0, Math.min(limit, rows.size()))) {
      table.row(
          String.valueOf(row.first()),
          node(row.firstPrimary()),
          String.valueOf(row.second()),
          node(row.secondPrimary()),
          Quantity.count(row.perSecond()),
          percent(row.share()),
          percent(row.chance()));
    }
    return "Related segments\n" + table;
  }

  private static String node(@Nullable String id) {
    return id == null ? "-" : StatusText.shortened(id);
  }

  private static String percent(double fraction) {
    return Math.round(100 * fraction) + "%";
  }
}
