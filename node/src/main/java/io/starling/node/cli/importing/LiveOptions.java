package io.starling.node.cli.importing;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Span;
import io.starling.node.importing.live.LiveImport;
import io.starling.node.importing.live.LiveSettings;
import io.starling.node.importing.source.SourceAddress;
import io.starling.node.json.Json;
import io.starling.node.remote.Endpoint;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.SettingText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code starling import redis://...}, and its run. */
final class LiveOptions {
  private static final long SPOOL_BYTES_MIN = 1 << 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--cutover-file",
      paramLabel = "FILE",
      description = "Live: cut over once this file appears and the source's writes have stopped.")
  private @Nullable Path cutoverFile;

  @Option(
      names = "--cutover-when-idle",
      paramLabel = "TIME",
      converter = Span.class,
      description = "Live: cut over when the source has had no write for so long, such as 30s.")
  private @Nullable Duration idle;

  @Option(names = "--no-compare", description = "Live: cut over without the final comparison.")
  private boolean noCompare;

  @Option(
      names = "--flush-target",
      description = "Live: first delete all keys and functions of the cluster.")
  private boolean flushTarget;

  @Option(
      names = "--fallback",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "Live: other nodes, to go on following if --host fails.")
  private List<String> fallbacks = new ArrayList<>();

  @Option(
      names = "--spool-limit",
      paramLabel = "SIZE",
      description = "Live: disk space for waiting writes. Default: 4gb.")
  private String spoolLimit = "4gb";

  /** Returns the exit code. */
  int run(
      SourceAddress source,
      Endpoint target,
      Path spoolDirectory,
      boolean skipUnsupported,
      boolean json)
      throws CommandFailedException, IOException {
    LiveSettings settings = settings(source, target, spoolDirectory, skipUnsupported);
    if (cutoverFile != null && Files.exists(cutoverFile)) {
      throw new CommandFailedException(
          "--cutover-file " + cutoverFile + " exists already; remove it");
    }
    if (!Files.isDirectory(spoolDirectory) || !Files.isWritable(spoolDirectory)) {
      throw new CommandFailedException(
          "--spool-dir " + spoolDirectory + " is not a writable directory");
    }
    LiveImport.Summary summary = follow(settings);
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? Json.write(summary) : text(summary));
    out.flush();
    return summary.differences() == 0 ? 0 : 1;
  }

  private LiveImport.Summary follow(LiveSettings settings) throws CommandFailedException {
    PrintWriter err = spec.commandLine().getErr();
    Consumer<String> notices =
        line -> {
          err.println(line);
          err.flush();
        };
    CutoverTriggers cutover = new CutoverTriggers(cutoverFile, idle, notices);
    cutover.listen(System.in);
    try (LiveImport job = new LiveImport(settings, cutover, notices)) {
      Runtime.getRuntime().addShutdownHook(new Thread(job::close, "import-stop"));
      return job.run();
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }

  private LiveSettings settings(
      SourceAddress from, Endpoint target, Path spoolDirectory, boolean skipUnsupported) {
    List<Endpoint> targets = new ArrayList<>(List.of(target));
    try {
      for (String node : fallbacks) {
        targets.add(
            new Endpoint(
                HostAndPort.parse(node, target.address().port()),
                target.user(),
                target.password(),
                target.tls()));
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--fallback: " + e.getMessage(), e);
    }
    return new LiveSettings(
        from, targets, spoolDirectory, spoolBytes(), flushTarget, skipUnsupported, !noCompare);
  }

  private long spoolBytes() {
    String advice = "--spool-limit needs a size of at least 1mb.";
    try {
      long bytes = SettingText.bytes(spoolLimit);
      if (bytes < SPOOL_BYTES_MIN) {
        throw new ParameterException(spec.commandLine(), advice);
      }
      return bytes;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), advice, e);
    }
  }

  private static String text(LiveImport.Summary summary) {
    String counts =
        "Imported "
            + summary.loaded()
            + " keys and "
            + summary.writes()
            + " later writes; "
            + summary.omitted()
            + " left out. ";
    if (summary.differences() > 0) {
      return counts
          + "At least "
          + summary.differences()
          + " keys differ; check them before you switch.";
    }
    return counts
        + (summary.compared() ? "No differences." : "Not compared.")
        + " Switch your clients to Starling.";
  }
}
