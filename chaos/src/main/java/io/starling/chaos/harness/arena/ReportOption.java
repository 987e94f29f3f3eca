package io.starling.chaos.harness.arena;

import io.starling.node.cli.JsonOption;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** Where a run says what it does, and what it has shown. */
public final class ReportOption {

  @Mixin
  private JsonOption json =
      new JsonOption("Print the result as JSON, and progress on standard error.", /* order= */ 1);

  public PrintWriter progress(CommandSpec spec) {
    PrintWriter out = json.isSet() ? spec.commandLine().getErr() : spec.commandLine().getOut();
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
    out.println(json.isSet() ? Json.pretty(data) : text);
    out.flush();
  }
}
