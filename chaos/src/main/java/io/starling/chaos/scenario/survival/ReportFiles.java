package io.starling.chaos.scenario.survival;

import io.starling.node.json.Json;
import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where a report is kept. */
final class ReportFiles {

  /** What is in the JSON. */
  record Kept(Origin origin, SurvivalReport result) {}

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory for report.html and report.json. Default: ${DEFAULT-VALUE}.")
  private Path directory = Path.of("chaos-report");

  void write(SurvivalReport report, Origin origin, PrintWriter progress) throws IOException {
    Files.createDirectories(directory);
    Path page = directory.resolve("report.html");
    DurableFiles.write(page, SurvivalPage.of(report, origin));
    DurableFiles.write(
        directory.resolve("report.json"), Json.pretty(new Kept(origin, report)) + "\n");
    progress.println(origin.text());
    progress.println("Report written to " + page);
  }
}
