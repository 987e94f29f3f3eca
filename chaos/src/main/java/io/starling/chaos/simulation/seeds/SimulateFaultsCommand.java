package io.starling.chaos.simulation.seeds;

import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.SourceCommit;
import io.starling.chaos.report.Readme;
import io.starling.chaos.report.Table;
import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import io.starling.chaos.simulation.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling simulate-faults}. */
@Command(
    name = "simulate-faults",
    header = "Test the protocols in a deterministic fault simulator.",
    description = {
      "%nEach seed simulates 3 to 12 nodes in virtual time, with at least 1,000 client"
          + " operations and 10 faults. The seed selects among crashes, power loss, disk"
          + " faults, pauses, partitions, lost, duplicated and reordered messages, and clock"
          + " drift and jumps. Some runs also add, drain, lose and rebalance nodes. Safety and"
          + " availability are checked throughout, and full recovery at the end.",
      "%nPlanted bugs, and scenarios based on published failures of other systems, test the"
          + " checks."
    },
    footer = {
      "%nExamples:",
      "    starling simulate-faults --seeds 10000",
      "    starling simulate-faults --seed 4711 --minimise --trace",
      "    starling simulate-faults --planted",
      "    starling simulate-faults --scenario two-replica-sets",
      "%nExit codes: 0 passed, 1 a check failed or a planted bug was missed, 2 invalid"
          + " arguments."
    })
public final class SimulateFaultsCommand extends ScenarioCommand {
  private static final int ENTERED_TOGETHER = 1_000;

  private static final int PROGRESS_LINES = 20;
  private static final double NANOS_A_SECOND = 1e9;
  private static final double NANOS_A_MINUTE = 60 * NANOS_A_SECOND;

  /** Seeds after which a planted bug counts as not found. */
  private static final int PLANTED_SEEDS_MAX = 1000;

  private static final int PLAYS = 25;

  /** Every scenario. */
  private static final String ALL = "all";

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of consecutive seeds. Default: ${DEFAULT-VALUE}.")
  private int count = 1;

  @Option(
      names = "--seed",
      paramLabel = "S",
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
          "Continue after the last recorded seed and update docs/develop/simulation-results.md every 1,000"
              + " seeds. With --planted or --scenario all, update that table instead. Run from the"
              + " repository root.")
  private boolean record;

  @Option(names = "--minimise", description = "Reduce a failing seed to the events it needs.")
  private boolean minimise;

  @Option(
      names = "--trace",
      description =
          "Print the last events of every failing seed, or of the only seed. Default: the first"
              + " failing seed.")
  private boolean trace;

  @Option(names = "--steps", description = "Print the full trace, with every message.")
  private boolean steps;

  @Option(
      names = "--planted",
      description = "Check that each planted bug, or only --bug, is found.")
  private boolean planted;

  @Option(
      names = "--bug",
      paramLabel = "BUG",
      description = "Plant this bug: ${COMPLETION-CANDIDATES}.")
  private @Nullable PlantedBug bug;

  @Option(names = "--scalecube", description = "Run ScaleCube membership instead of a model.")
  private boolean scaleCube;

  @Option(
      names = "--large",
      description =
          "Set limits so small that most requests run as large ones, as in one seed of 16.")
  private boolean large;

  @Option(
      names = "--transfers",
      description = "Add and remove key groups, and split and merge segments.")
  private boolean transfers;

  @Option(names = "--list", description = "List the scenarios.")
  private boolean list;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description = "Run a scenario, or 'all', with and without its planted bug.")
  private @Nullable String scenario;

  private int done;

  @Override
  public Integer call() throws InterruptedException, IOException {
    refuseWhatChangesNothing();
    String named = scenario;
    if (list) {
      Scenario.all().forEach(each -> progress().println(each.line()));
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
    if (ALL.equals(scenario)) {
      allowOnly("--scenario", "--seed", "--record");
    } else if (scenario != null) {
      allowOnly("--scenario", "--seed");
    } else if (planted) {
      allowOnly("--planted", "--bug", "--seed", "--record");
    } else if (record) {
      allowOnly("--record", "--seeds", "--minutes");
    }
  }

  /** Seeds that were run when it is broken off in the middle of a thousand are run again. */
  private int goOnWithRecord() throws InterruptedException, IOException {
    String commit = SourceCommit.of(OwnProgram.jar());
    SeedRecord seeds = SeedRecord.read(SeedRecord.FILE);
    BooleanSupplier over = timeLimit();
    boolean held = true;
    long end = seeds.next() + count;
    while (seeds.next() < end && !over.getAsBoolean()) {
      long next = seeds.next();
      int thousand = (int) Math.min(ENTERED_TOGETHER, end - next);
      long begunNanos = System.nanoTime();
      SeedTotals totals =
          new SeedRange(next, thousand).run(RunSetup::of, () -> false, this::seedFinished);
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
    LongFunction<RunSetup> setups =
        seed ->
            RunSetup.of(seed, sabotage)
                .gossiping(scaleCube)
                .forcingLarge(large)
                .transferring(transfers);
    long begunNanos = System.nanoTime();
    SeedTotals totals = new SeedRange(first, count).run(setups, timeLimit(), this::seedFinished);
    double seconds = (System.nanoTime() - begunNanos) / NANOS_A_SECOND;
    boolean asked = trace || steps || minimise;
    Explanation explanation = new Explanation(minimise, trace || !asked, steps, progress());
    (asked ? explained(totals) : totals.failedSeeds().stream().limit(1).toList())
        .forEach(seed -> explanation.explain(setups.apply(seed)));
    report.print(spec, totals.json(seconds), totals.text(seconds));
    return totals.held() ? 0 : 1;
  }

  /** Those that failed; the only one in any case. */
  private List<Long> explained(SeedTotals totals) {
    return count == 1 ? List.of(first) : totals.failedSeeds();
  }

  private int findPlanted() throws InterruptedException, IOException {
    List<PlantedSearch.Result> results = new ArrayList<>();
    PlantedBug given = bug;
    new PlantedSearch(first, PLANTED_SEEDS_MAX)
        .run(
            given == null ? List.of(PlantedBug.values()) : List.of(given),
            result -> {
              results.add(result);
              progress().println(result.text());
            });
    recordTable("planted-bugs", PlantedSearch.table(results));
    return results.stream().allMatch(result -> result.failure() != null) ? 0 : 1;
  }

  private int play(String named) throws InterruptedException, IOException {
    List<Scenario> chosen =
        Scenario.all().stream()
            .filter(each -> named.equals(ALL) || named.equals(each.title()))
            .toList();
    if (chosen.isEmpty()) {
      throw usageError("unknown scenario '" + named + "'; see --list");
    }
    List<ScenarioTrial.Result> results = new ArrayList<>();
    new ScenarioTrial(first, PLAYS)
        .run(
            chosen,
            result -> {
              results.add(result);
              progress().println(result.text());
            });
    recordTable("scenarios", ScenarioTrial.table(results));
    return results.stream().allMatch(ScenarioTrial.Result::held) ? 0 : 1;
  }

  private void recordTable(String marker, Table table) throws IOException {
    if (record) {
      String commit = SourceCommit.of(OwnProgram.jar());
      Readme.replace(SeedRecord.PAGE, marker, table.markdown() + "\nCommit: " + commit + ".\n");
    }
  }

  private void seedFinished(RunReport run) {
    PrintWriter out = progress();
    done++;
    RunReport.Failure failure = run.failure();
    if (failure != null) {
      out.println(
          "seed " + run.seed() + " violates " + failure.invariant() + ": " + failure.what());
      out.println(
          "  reproduce: starling simulate-faults --seed %d%s%s%s%s --minimise --trace"
              .formatted(
                  run.seed(),
                  scaleCube ? " --scalecube" : "",
                  large ? " --large" : "",
                  transfers ? " --transfers" : "",
                  bug == null ? "" : " --bug " + bug));
    }
    if (done % Math.max(1, count / PROGRESS_LINES) == 0) {
      out.println(String.format(Locale.ROOT, "%,d of %,d seeds", done, count));
    }
  }
}
