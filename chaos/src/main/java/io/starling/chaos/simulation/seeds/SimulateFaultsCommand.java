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
    header = "Run a cluster in virtual time while everything goes wrong.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach seed is a cluster of 3 to 12 nodes in one thread, with at least 1,000 operations of"
          + " clients and 10 faults: crashes, power loss, wiped, damaged, slow and failing disks,"
          + " pauses, partitions of every kind, lost, repeated and reordered messages, clocks that"
          + " drift and jump. The seed first draws which of them there are. In some runs the"
          + " cluster begins as one node and grows, nodes join, are drained, die for good and come"
          + " back late; in some it balances itself. At every step and at the end it is checked"
          + " that nothing acknowledged is lost or wrong, that what can be served is, and that all"
          + " becomes whole again.",
      "%nWhether that is worth something is shown by bugs that nodes are given on purpose, and by"
          + " scenarios from published failures of other systems."
    },
    footer = {
      "%nExamples:",
      "    starling simulate-faults --seeds 10000",
      "    starling simulate-faults --seed 4711 --minimise --trace",
      "    starling simulate-faults --planted",
      "    starling simulate-faults --scenario two-replica-sets",
      "%nExit codes: 0 all held, 1 something was violated, or a planted bug was not found, 2 wrong"
          + " command line."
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
      description = "Seeds to run, one after the other. Default: ${DEFAULT-VALUE}.")
  private int count = 1;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "The first of them. Default: ${DEFAULT-VALUE}.")
  private long first = 1;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "Begin no other seed after so many minutes, however many are left.")
  private double minutes = Double.POSITIVE_INFINITY;

  @Option(
      names = "--record",
      description =
          "Begin after the seeds of the record in chaos/README.md, and enter a thousand at a time."
              + " With --planted, or --scenario all: replace the table of chaos/doc/simulator.md. To be"
              + " called where the source is.")
  private boolean record;

  @Option(
      names = "--minimise",
      description = "For a seed that fails, leave out what it does not need to fail.")
  private boolean minimise;

  @Option(
      names = "--trace",
      description =
          "For each seed that fails, print what was done last, and what nodes made of it; for a"
              + " single seed in any case. By default for the first that fails.")
  private boolean trace;

  @Option(names = "--steps", description = "The same from the beginning, with every message.")
  private boolean steps;

  @Option(
      names = "--planted",
      description =
          "Give nodes each known bug, or only --bug, one after the other, until it is found out.")
  private boolean planted;

  @Option(
      names = "--bug",
      paramLabel = "BUG",
      description = "Give nodes this bug: ${COMPLETION-CANDIDATES}.")
  private @Nullable PlantedBug bug;

  @Option(
      names = "--scalecube",
      description = "Let ScaleCube's own code tell nodes who is there, and not a model of it.")
  private boolean scaleCube;

  @Option(names = "--list", description = "List the scenarios.")
  private boolean list;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description = "Play a scenario as nodes are and with its bug; 'all' for every one.")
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
          spec.commandLine(), "there is no scenario '" + named + "'; --list shows all");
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
          "  again: starling simulate-faults --seed %d%s%s --minimise --trace"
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
