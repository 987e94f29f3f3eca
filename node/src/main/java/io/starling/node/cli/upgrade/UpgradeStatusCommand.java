package io.starling.node.cli.upgrade;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.UpgradeReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.text.TextTable;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling upgrade status}. */
@Command(
    name = "status",
    header = "Show the feature level of every node and what blocks finalizing.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "%nExamples:",
      "    starling upgrade status",
      "%nExit codes: 0 shown, 1 no node answers, 2 usage error."
    })
final class UpgradeStatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws CommandFailedException {
    AdminClient node = admin.client();
    UpgradeReport report = fetch(node);
    PrintWriter out = spec.commandLine().getOut();
    out.println(json.isSet() ? report.toJson() : table(report) + "\n" + summary(report));
    if (!json.isSet() && report.target() < FeatureLevel.LATEST) {
      out.println(outdated(node, report));
    }
    out.flush();
    return 0;
  }

  static UpgradeReport fetch(AdminClient node) throws CommandFailedException {
    try {
      return UpgradeReport.read(node.get("/api/" + UpgradeReport.STATUS));
    } catch (IOException e) {
      throw new CommandFailedException(
          e.getCause() instanceof FileNotFoundException
              ? node.address() + " does not know feature levels: ask a node that runs this release"
              : node.address() + " did not report feature levels: " + e.getMessage());
    }
  }

  static String outdated(AdminClient node, UpgradeReport report) {
    return "%s supports only feature level %d of %d: upgrade it"
        .formatted(node.address(), report.target(), FeatureLevel.LATEST);
  }

  private static TextTable table(UpgradeReport report) {
    TextTable table = new TextTable("<NODE", ">LEVEL", ">SUPPORTS");
    report
        .nodes()
        .forEach(node ->
            table.row(
                NodeId.parse(node.id()).toString(), level(node.level()), level(node.supported())));
    return table;
  }

  private static String level(int level) {
    return level == 0 ? "?" : Integer.toString(level);
  }

  static String summary(UpgradeReport report) {
    if (report.complete()) {
      return "The cluster is at feature level " + report.level() + ".";
    }
    String obstacles =
        report.obstacles().stream().map(text -> "\n  " + text).collect(Collectors.joining());
    if (report.begun()) {
      return "Finalizing: %d of %d segments are at feature level %d.%s"
          .formatted(report.segmentsAtTarget(), report.segments(), report.target(), obstacles);
    }
    return "The cluster is at feature level "
        + report.level()
        + (obstacles.isEmpty()
            ? ". Every node is ready for `starling upgrade finalize`."
            : " and cannot be finalized yet:" + obstacles);
  }
}
