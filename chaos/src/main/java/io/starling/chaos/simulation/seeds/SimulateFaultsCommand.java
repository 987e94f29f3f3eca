package io.starling.chaos.simulation.seeds;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.chaos.harness.arena.OtherOptions;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.SourceCommit;
import io.starling.chaos.report.Readme;
import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling simulate-faults}. */
@Command(
    name = "simulate-faults",
    header = "Test the protocols in a deterministic fault simulator.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach seed simulates 3 to 12 nodes in virtual time, with at least 1,000 client" + " operations and 10 faults. The seed selects among crashes, power loss, disk" + " faults, pauses, partitions, lost, duplicated and reordered messages, and clock" + " drift and jumps. Some runs also add, drain, lose and rebalance nodes. Safety and" + " availability are checked throughout, and full recovery at the end.",
      "%nPlanted bugs, and scenarios based on published failures of other systems, test the" + " checks."
    },
    footer = {
      "%nExamples:",
      "    starling simulate-faults --seeds 10000",
      "    starling simulate-faults --seed 4711 --minimise --trace",
      "    starling simulate-faults --planted",
      "    starling simulate-faults --scenario two-replica-sets",
      "%nExit codes: 0 passed, 1 a check failed or a planted bug was missed, 2 invalid" + " arguments."
    })
public final class SimulateFaultsCommand implements Callable<Integer> {
  private static final int ENTERED_TOGETHER = 1_000;

  /** Where the source is: the table is part of it. */
  private static final Path SIMULATOR = Path.of("chaos", "doc", "simulator.md");

  private static final int PROGRESS_LINES = 20;
  private static final double NANOS_A_SECOND = 1e9;
  private static final double NANOS_A_MINUTE = 60 * NANOS_A_SECOND;

  /** Seeds after which a planted bug counts as not found. */
  private static final int PLANTED_SEEDS_MAX = 1000;

  private static final int PLAYS = 25;

  /** Every scenario. */
  private static final String ALL = "all";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of consecutive seeds. Default: ${DEFAULT-VALUE}.")
  private int count = 1;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "First seed. Default: ${DEFAULT-VALUE}.")
  private long first = 1;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "Start no seed after this many minutes.")
  private double minutes = Double.POSITIVE_INFINITY;

  @Option(
      names = "--record",
      description =
          "Continue after the last recorded seed and update docs/simulation-results.md every 1,000" + " seeds. With --planted or --scenario all, update that table instead. Run from the" + " repository root.")
  private boolean record;

  @Option(
      names = "--minimise",
      description = "Reduce a failing seed to the events it needs.")
  private boolean minimise;

  @Option(
      names = "--trace",
      description =
          "Print the last events of every failing seed, or of the only seed. Default: the first" + " failing seed.")
  private boolean trace;

  @Option(names = "--steps", description = "Print the full trace, with every message.")
  private boolean steps;

  @Option(
      names = "--planted",
      description =
          "Check that each planted bug, or only --bug, is found.")
  private boolean planted;

  @Option(
      names = "--bug",
      paramLabel = "BUG",
      description = "Plant this bug: ${COMPLETION-CANDIDATES}.")
  private @Nullable PlantedBug bug;

  @Option(
      names = "--scalecube",
      description = "Run ScaleCube membership instead of a model.")
  private boolean scaleCube;

  @Option(names = "--list", description = "List the scenarios.")
  private boolean list;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description = "Run a scenario, or 'all', with and without its planted bug.")
  private @Nullable String scenario;

  @Option(
      names = "--json",
      description = "Print the result as JSON; what happens meanwhile goes to standard error.")
  private boolean json;

  private int done;

  @Override
  public Integer call() throws InterruptedException, IOException {
    refuseWhatChangesNothing();
    String named = scenario;
    if (list) {
      Scenario.all().forEach(each -> say(each.line()));
      return 0;
    }
    if (named != null) {
      return play(named);
    }
    if (planted) {
      return findPlanted();
    }
    return record ? goOnWithRecord() : runSeeds();
  }

  private void refuseWhatChangesNothing() {
    if (scenario != null) {
      OtherOptions.refuse(
          spec,
          "--scenario",
          ALL.equals(scenario) ? List.of("--seed", "--record") : List.of("--seed"));
    } else if (planted) {
      OtherOptions.refuse(spec, "--planted", List.of("--bug", "--seed", "--record"));
    } else if (record) {
      OtherOptions.refuse(spec, "--record", List.of("--seeds", "--minutes"));
    }
  }

  /** Seeds that were run when it is broken off in the middle of a thousand are run again. */
  private int goOnWithRecord() throws InterruptedException, IOException {
    String commit = SourceCommit.of(OwnProgram.jar());
    SeedRecord seeds = SeedRecord.read();
    BooleanSupplier over = timeLimit();
    boolean held = true;
    long end = seeds.next() + count;
    while (seeds.next() < end && !over.getAsBoolean()) {
      long next = seeds.next();
      int thousand = (int) Math.min(ENTERED_TOGETHER, end - next);
      long begunNanos = System.nanoTime();
      SeedTotals totals =
          new SeedRange(next, thousand).run(RunSetup::of, () -> false, this::progress);
      seeds.add(totals.range(commit, next, (System.nanoTime() - begunNanos) / NANOS_A_SECOND));
      seeds.write();
      held &= totals.held();
    }
    return held ? 0 : 1;
  }

  private BooleanSupplier timeLimit() {
    long begunNanos = System.nanoTime();
    return () -> System.nanoTime() - begunNanos > minutes * NANOS_A_MINUTE;
  }

  private int runSeeds() throws InterruptedException, IOException {
    PlantedBug given = bug;
    Supplier<Sabotage> sabotage = given == null ? () -> Sabotage.NONE : given::sabotage;
    LongFunction<RunSetup> setups = seed -> RunSetup.of(seed, sabotage).gossiping(scaleCube);
    long begunNanos = System.nanoTime();
    SeedTotals totals = new SeedRange(first, count).run(setups, timeLimit(), this::progress);
    double seconds = (System.nanoTime() - begunNanos) / NANOS_A_SECOND;
    boolean asked = trace || steps || minimise;
    Explanation explanation = new Explanation(minimise, trace || !asked, steps, meanwhile());
    (asked ? explained(totals) : totals.failedSeeds().stream().limit(1).toList())
        .forEach(seed -> explanation.explain(setups.apply(seed)));
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        json
            ? JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(totals.json(seconds))
            : totals.text(seconds));
    out.flush();
    return totals.held() ? 0 : 1;
  }

  /** Those that failed; the only one in any case. */
  private List<Long> explained(SeedTotals totals) {
    return count == 1 ? List.of(first) : totals.failedSeeds();
  }

  private int findPlanted() throws InterruptedException, IOException {
    SearchTally tally = new SearchTally();
    List<PlantedSearch.Result> results = new ArrayList<>();
    PlantedBug given = bug;
    new PlantedSearch(first, PLANTED_SEEDS_MAX)
        .run(
            given == null ? List.of(PlantedBug.values()) : List.of(given),
            result -> {
              tally.add(result.failure() != null);
              results.add(result);
              say(result.text());
            });
    if (record) {
      Readme.replace(SIMULATOR, "planted-bugs", PlantedSearch.table(results) + ofCommit());
    }
    return tally.exitCode();
  }

  private int play(String named) throws InterruptedException, IOException {
    List<Scenario> chosen =
        Scenario.all().stream()
            .filter(each -> named.equals(ALL) || named.equals(each.title()))
            .toList();
    if (chosen.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "unknown scenario '" + named + "'; see --list");
    }
    SearchTally tally = new SearchTally();
    List<ScenarioTrial.Result> results = new ArrayList<>();
    new ScenarioTrial(first, PLAYS)
        .run(
            chosen,
            result -> {
              tally.add(result.held());
              results.add(result);
              say(result.text());
            });
    if (record) {
      Readme.replace(SIMULATOR, "scenarios", ScenarioTrial.table(results) + ofCommit());
    }
    return tally.exitCode();
  }

  private static String ofCommit() throws IOException {
    return "\nCommit: " + SourceCommit.of(OwnProgram.jar()) + ".\n";
  }

  /** Whether everything that was looked for was found. */
  private static final class SearchTally {
    private boolean complete = true;

    void add(boolean found) {
      complete &= found;
    }

    int exitCode() {
      return complete ? 0 : 1;
    }
  }

  private PrintWriter meanwhile() {
    return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
  }

  private void say(String line) {
    meanwhile().println(line);
    meanwhile().flush();
  }

  private void progress(RunReport report) {
    done++;
    RunReport.Failure failure = report.failure();
    if (failure != null) {
      say("seed " + report.seed() + " violates " + failure.invariant() + ": " + failure.what());
      say(
          "  reproduce: starling simulate-faults --seed %d%s%s --minimise --trace"
              .formatted(
                  report.seed(),
                  scaleCube ? " --scalecube" : "",
                  bug == null ? "" : " --bug " + bug));
    }
    if (done % Math.max(1, count / PROGRESS_LINES) == 0) {
      say(String.format(Locale.ROOT, "%,d of %,d seeds", done, count));
    }
  }
}
