package io.starling.node.cli.operate;

import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.SecretOption;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling verify}: compares all copies of all segments. */
@Command(
    name = "verify",
    header = "Check that all copies of each segment are equal.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach primary compares its Merkle root with those of its backups at a marker in"
          + " the write stream, without blocking clients. Differences are printed and repaired."
    },
    footer = {
      "%nExamples:",
      "    starling verify",
      "    starling verify --admin 10.0.0.2:9379 --secret-file starling.secret --json",
      "%nExit codes: 0 all copies were compared and are equal, 1 otherwise, 2 usage error."
    })
public final class VerifyCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "How long to retry segments that cannot be compared yet. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws CommandFailedException, IOException, InterruptedException {
    StatusReport cluster = OneCluster.seenFrom(admin.client()).status(/* withSegments= */ false);
    int segments = cluster.totals().segments();
    PrintWriter err = spec.commandLine().getErr();
    Verification verification =
        new Verification(admin.client(), cluster.nodes(), segments, secret.text());
    verification.run(
        TimeUnit.SECONDS.toMillis(timeoutSeconds),
        done -> {
          err.printf("\r%d of %d segments compared", done, segments);
          err.flush();
        });
    err.println();
    err.flush();
    VerifyResult result = verification.result();
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? Json.pretty(result) + "\n" : result.text());
    out.flush();
    return result.clean() ? 0 : 1;
  }
}
