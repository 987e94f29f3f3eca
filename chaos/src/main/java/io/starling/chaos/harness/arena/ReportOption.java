package io.starling.chaos.harness.arena;

import io.starling.chaos.report.Json;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Where a run says what it does, and what it has shown. */
public final class ReportOption {

  @Option(
      names = "--json",
      order = 1,
      description = "Print the result as JSON, and progress on standard error.")
  private boolean json;

  public PrintWriter progress(CommandSpec spec) {
    PrintWriter out = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    return new PrintWriter(out, /* autoFlush= */ true);
  }

  /** Prints the result, and returns the exit code that goes with it. */
  public int print(CommandSpec spec, Verdict verdict) throws IOException {
    print(spec, verdict, verdict.text());
    return verdict.held() ? 0 : 1;
  }

  /** Prints {@code data} as JSON if that was requested, and otherwise {@code text}. */
  public void print(CommandSpec spec, Object data, String text) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? Json.pretty(data) : text);
    out.flush();
  }
}
