package io.starling.node.cli.importing;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.ConnectionOptions;
import io.starling.node.cli.JsonOption;
import io.starling.node.remote.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling import}. */
@Command(
    name = "import",
    header = "Import the data of Redis or Valkey.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description =
        "%nLoads the keys, expiries and function libraries of an RDB file, an append-only file or an append-only directory into a running cluster. All of it is checked before anything is written. With the URL of a server, a Sentinel or a node of a cluster, follows it as a replica until cut-over.",
    footer = {
      "%nExamples:",
      "    starling import dump.rdb --check",
      "    starling import dump.rdb --host 10.0.0.1",
      "    starling import /var/lib/redis/appendonlydir",
      "    starling import shard2.rdb.gz --existing keep",
      "    starling import redis://old.example.com --cutover-file /tmp/go",
      "    starling import rediss://managed.example.com --scan",
      "%nProgress, and each key that cannot be imported, go to standard error.",
      "Exit codes: 0 imported, 1 refused or incomplete, 2 usage error."
    })
public final class ImportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "SOURCE",
      description =
          "An RDB or append-only file, which may be compressed with gzip, an appendonlydir, or redis[s]://[USER[:PASSWORD]@]HOST[:PORT].")
  private String source = "";

  @Option(
      names = "--scan",
      description =
          "Copy a URL once with SCAN and DUMP, if it refuses replicas. Writes during the copy may be missed.")
  private boolean scan;

  @Option(names = "--check", description = "Only check the file. Needs no cluster.")
  private boolean check;

  @Option(
      names = "--existing",
      paramLabel = "RULE",
      description =
          "If a target database has keys: refuse (default), keep them, or replace those that the source has too.")
  private ExistingOption existing = ExistingOption.REFUSE;

  @Option(
      names = "--skip-unsupported",
      description = "Accept the loss of what Starling cannot hold. Each such key is still named.")
  private boolean skipUnsupported;

  @Option(
      names = "--spool-dir",
      paramLabel = "DIR",
      description =
          "Where logged commands are replayed, --scan keeps its copy, and a live import keeps snapshots and waiting writes. Default: the temporary directory.")
  private Path spoolDirectory = Path.of(System.getProperty("java.io.tmpdir"));

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Mixin private JsonOption json = new JsonOption();

  @Mixin(name = "live")
  private final LiveOptions live = new LiveOptions();

  @Mixin(name = "source")
  private final SourceOptions login = new SourceOptions();

  @Override
  public Integer call() throws CommandFailedException, IOException {
    boolean isUrl = source.contains("://");
    if (isUrl && !scan) {
      refuse(
          List.of(spec.findOption("--check"), spec.findOption("--existing")), "a file or --scan");
      return live.run(
          login.address(source),
          connection.endpoint(),
          spoolDirectory,
          skipUnsupported,
          json.isSet());
    }
    refuse(
        Objects.requireNonNull(spec.mixins().get("live")).options(),
        isUrl ? "a live import, without --scan" : "a redis:// source");
    if (!isUrl) {
      refuse(Objects.requireNonNull(spec.mixins().get("source")).options(), "a redis:// source");
      refuse(List.of(spec.findOption("--scan")), "a redis:// source");
    }
    FileImport job =
        new FileImport(spec.commandLine().getErr(), existing, skipUnsupported, spoolDirectory);
    Endpoint target = check ? null : connection.endpoint();
    boolean succeeded =
        scan ? job.scan(login.address(source), target) : job.run(Path.of(source), target);
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? job.json() : job.text());
    out.flush();
    return succeeded ? 0 : 1;
  }

  private void refuse(List<OptionSpec> options, String needed) {
    for (OptionSpec option : options) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option.longestName())) {
        throw new ParameterException(
            spec.commandLine(), option.longestName() + " needs " + needed + ".");
      }
    }
  }
}
