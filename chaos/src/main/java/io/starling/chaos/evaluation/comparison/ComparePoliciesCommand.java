package io.starling.chaos.evaluation.comparison;

import io.starling.chaos.evaluation.traces.PublicTrace;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.series.Load;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling compare-policies}. */
@Command(
    name = "compare-policies",
    header = "Compare all placement and scaling policies on public load traces.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nSimulates each policy on each trace, with fast and slow copies, and prints Markdown"
          + " tables. Every finished run is saved: repeat the command to resume. Results of other"
          + " parameters, data or builds are not reused.",
      "%nThe traces are not included; docs/develop/measuring.md lists the files."
    },
    footer = {
      "%nExamples:",
      "    starling compare-policies --data traces --out runs > tables.md",
      "    starling compare-policies --data traces --out runs --tuning --trace nasa --seeds 2",
      "    starling compare-policies --out runs --trace jobs,noise",
      "%nExit codes: 0 tables printed, 1 a trace or --out is unusable, 2 invalid arguments."
    })
public final class ComparePoliciesCommand implements Callable<Integer> {
  enum Table {
    PLACEMENT,
    SCALING
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--data", paramLabel = "DIR", description = "Directory with the recorded traces.")
  private @Nullable Path data;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "Directory for finished runs; created if missing.")
  private Path out = Path.of(".");

  @Option(
      names = "--table",
      paramLabel = "NAME",
      description = "Make only this table: placement or scaling. Default: both.")
  private @Nullable Table only;

  @Mixin private ComparisonOptions options = new ComparisonOptions();
  @Mixin private TableOptions format = new TableOptions();

  @Override
  public Integer call() throws IOException, CommandFailedException, InterruptedException {
    options.validate();
    RunQueue queue =
        new RunQueue(new ResultStore(out, Fingerprints.ofBuild(), this::note), this::note);
    PlacementTable placement = new PlacementTable(options, queue);
    ScalingTable scaling = new ScalingTable(options, queue);
    for (PublicTrace trace : options.recorded()) {
      Recording recording = read(trace);
      if (only != Table.SCALING) {
        placement.add(recording);
      }
      if (only != Table.PLACEMENT) {
        scaling.add(recording);
      }
    }
    if (only != Table.SCALING) {
      for (String name : options.generated()) {
        placement.addGenerated(name);
      }
    } else if (scaling.isEmpty()) {
      throw options.invalid("--table scaling needs a recorded trace");
    }
    createOutputDirectory();
    queue.runAll();
    PrintWriter tables = spec.commandLine().getOut();
    if (!placement.isEmpty()) {
      tables.println(placement.markdown());
    }
    if (!scaling.isEmpty()) {
      tables.println(scaling.markdown());
    }
    tables.flush();
    return 0;
  }

  private Recording read(PublicTrace trace) throws IOException, CommandFailedException {
    if (data == null) {
      throw options.invalid("--data is required for trace " + trace);
    }
    Path file = trace.file(data);
    note("Reading " + file);
    List<Load> loads = trace.read(data, options.segments, format);
    return new Recording(trace, file, loads, Fingerprints.of(loads));
  }

  private void createOutputDirectory() throws IOException, CommandFailedException {
    if (!Files.exists(out)) {
      Files.createDirectories(out);
    }
    if (!Files.isDirectory(out) || !Files.isWritable(out)) {
      throw new CommandFailedException("--out " + out + " is not a writable directory");
    }
  }

  private void note(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }
}
