package io.starling.node.cli.backup;

import io.starling.node.cli.JsonOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a backup or restore reports. */
final class OutputOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(names = "--quiet", description = "Print no progress.")
  private boolean quiet;

  @Mixin private JsonOption json = new JsonOption();

  PrintWriter progress() {
    return quiet ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getErr();
  }

  void warn(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  void print(Report report) throws IOException {
    report.print(spec.commandLine().getOut(), json.isSet());
  }

  /** For when standard output carries the backup. */
  void printAside(Report report) throws IOException {
    report.print(spec.commandLine().getErr(), json.isSet());
  }
}
