package io.starling.node.cli.layout;

import io.starling.node.admin.LayoutReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.json.Json;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling layout}. */
@Command(
    name = "layout",
    header = "Show or change key groups, splits and merges.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = {
      LayoutOrder.Group.class,
      LayoutOrder.Ungroup.class,
      LayoutOrder.Split.class,
      LayoutOrder.Merge.class,
      LayoutOrder.Cancel.class
    },
    description =
        "%nWithout a subcommand, lists the groups, the changes in progress and the latest ones, with their reasons.",
    footer = {
      "%nExamples:",
      "    starling layout",
      "    starling layout group bull:mail:",
      "    starling layout split 17",
      "%nExit codes: 0 done, 1 failed, 2 usage error."
    })
public final class LayoutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();
  @Mixin private SecretOption secret = new SecretOption();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws CommandFailedException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      LayoutReport report = LayoutReport.fetch(admin.client(), secret.text());
      out.print(json.isSet() ? Json.pretty(report) + "\n" : text(report));
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    out.flush();
    return 0;
  }

  private static String text(LayoutReport report) {
    TextTable groups = new TextTable("<PREFIX", ">SEGMENT", "<STATE", "<REASON");
    report
        .groups()
        .forEach(group ->
            groups.row(
                group.prefix(), Integer.toString(group.home()), group.state(), group.reason()));
    return "Layout version "
        + report.version()
        + ", segments: "
        + report.segments()
        + "\n\n"
        + (report.groups().isEmpty() ? "No key groups.\n" : groups.toString())
        + section("In progress", report.tasks().stream().map(LayoutReport.Task::text))
        + section("Over a limit", report.overLimit().stream().map(LayoutReport.OverLimit::text))
        + section(
            "Latest changes",
            report.events().stream()
                .map(event ->
                    Instant.ofEpochSecond(event.atMillis() / 1000)
                        + " "
                        + event.what()
                        + ". "
                        + event.reason()));
  }

  private static String section(String title, Stream<String> lines) {
    String body = lines.map(line -> "  " + line + "\n").collect(Collectors.joining());
    return body.isEmpty() ? "" : "\n" + title + ":\n" + body;
  }
}
