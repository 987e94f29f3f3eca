package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.OwnDisks;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.arena.Staging.Flags;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.process.Connections;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.SourceCommit;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.chaos.report.Readme;
import io.starling.gossip.status.MovePhase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling survive-moves}. */
@Command(
    name = "survive-moves",
    header = "Inject faults in each phase of a segment move.",
    description = {
      "%nRuns a local cluster under mixed load, moves one segment at a time, and injects:",
      "  source, target, third   SIGKILL to the old primary, the new primary",
      "                          or another replica",
      "  two                     SIGKILL to two of these at once",
      "  disk                    a full disk on the target (needs root)",
      "  cut                     six connection resets between source and target",
      "                          (needs root)",
      "%nPhases: offered, loading, verifying, ramping, sealed, switching, probation. Some last"
          + " only milliseconds, so the source's log decides which phase a fault counts for."
          + " The source waits for the fault in the sealed phase, and when a missed short"
          + " phase is retried.",
      "%nPasses if every fault was injected in each of its phases, no acknowledged write is"
          + " lost, the history is linearizable, every move completes or rolls back within a"
          + " minute, `starling verify` finds all replicas equal, and all migration reserves"
          + " are released."
    },
    footer = {
      "%nExamples:",
      "    starling survive-moves --nodes 5",
      "    starling survive-moves --phases sealed,switching --faults source,target",
      "%nExit codes: 0 passed, 1 failed, 2 invalid arguments."
    })
public final class SurviveMovesCommand extends ScenarioCommand {
  /** How long former holders keep their copies here: a run shall see the end of it. */
  static final String PROBATION = "8s";

  /** Where the source is: the table is part of it. */
  private static final Path PAGE = Path.of("docs", "develop", "fault-matrix.md");

  private static final String TABLE = "moves";

  private static final int KIB = 1 << 10;

  /** More segments make a cluster slower to come back, and moves too short to be hit. */
  private static final String SEGMENTS = "16";

  @Option(
      names = "--phases",
      paramLabel = "PHASE",
      split = ",",
      description = "Phases to test. Default: all.")
  private List<String> phases = MigrationFault.PHASES.stream().map(MigrationFault::word).toList();

  @Option(
      names = {"--faults", "--blows"},
      paramLabel = "FAULT",
      split = ",",
      description = "Faults to inject: source, target, third, two, disk, cut. Default: all.")
  private List<String> faults =
      Arrays.stream(MigrationFault.values()).map(MigrationFault::word).toList();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Trials per fault and phase. Default: ${DEFAULT-VALUE}.")
  private int rounds = 1;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Maximum number of planned trials; 0 is unlimited. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description = "Start no move after this time. Default: ${DEFAULT-VALUE}.")
  private int seconds = 3600;

  @Option(
      names = "--entries",
      paramLabel = "N",
      description = "Number of entries to preload. Default: ${DEFAULT-VALUE}.")
  private int entries = 256;

  @Option(
      names = "--entry-size",
      paramLabel = "KIB",
      description = "Size of each entry in KiB. Default: ${DEFAULT-VALUE}.")
  private int entryKib = 1024;

  @Option(
      names = "--move-bandwidth",
      paramLabel = "SIZE",
      description =
          "Move bandwidth per second; a low value leaves time for the fault. Default:"
              + " ${DEFAULT-VALUE}.")
  private String bandwidth = "10m";

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Option(
      names = "--record",
      description = "Update docs/develop/fault-matrix.md. Run from the repository root.")
  private boolean record;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    if (!record) {
      return print(run());
    }
    allowOnly(
        "--record",
        "--nodes",
        "--rounds",
        "--seed",
        "--client",
        "--mode",
        "--node-option",
        "--json");
    String commit = SourceCommit.of(OwnProgram.jar());
    MovesReport result = run();
    int exitCode = print(result);
    Readme.replace(PAGE, TABLE, MovesText.markdown(result, commit));
    return exitCode;
  }

  private MovesReport run() throws IOException, InterruptedException {
    List<MigrationFault> wanted = faults.stream().map(MigrationFault::ofWord).toList();
    List<MovePhase> aimed = phases.stream().map(MigrationFault::phaseOfWord).toList();
    requireNodes();
    requireMeans(wanted);
    try (Tripwire tripwire = new Tripwire()) {
      return run(Trial.plan(aimed, wanted, rounds, count, seed), tripwire);
    }
  }

  private MovesReport run(List<Trial> plan, Tripwire tripwire)
      throws IOException, InterruptedException {
    String last = "node" + cluster.nodes();
    OwnDisks ground = new OwnDisks(List.of(last));
    Staging staging =
        Staging.of(/* parted= */ false, Recovery.BY_CALLER).withFlags(flags(tripwire));
    boolean needsDisk = plan.stream().anyMatch(trial -> trial.blow() == MigrationFault.DISK);
    try (Arena arena = Arena.open(cluster, needsDisk ? staging.withGround(ground) : staging)) {
      Entries filling = new Entries(1, Entries.SIZE_MIN, entries, entryKib * KIB);
      MovesRun run = new MovesRun(arena, cluster, filling, ground.disk(last), seed, progress());
      MovesReport result = run.run(plan, tripwire, Duration.ofSeconds(seconds));
      arena.settle(result, progress());
      return result;
    }
  }

  private Flags flags(Tripwire tripwire) {
    List<String> jvm = new ArrayList<>(Course.LOG_OPTIONS);
    // The jar of another release may not have the wire, and would log nothing then.
    if (cluster.jar().isEmpty()) {
      jvm.addAll(tripwire.jvmOptions());
    }
    return new Flags(
        jvm,
        List.of("--segments", SEGMENTS, "--probation", PROBATION, "--move-bandwidth", bandwidth));
  }

  private void requireNodes() {
    if (cluster.nodes() < 4) {
      throw new IllegalArgumentException("moving a replica needs at least 4 nodes: use --nodes 4");
    }
  }

  private static void requireMeans(List<MigrationFault> wanted) throws IOException {
    if (wanted.contains(MigrationFault.CUT)) {
      Optional<String> obstacle = Connections.obstacle();
      if (obstacle.isPresent()) {
        throw new IOException("cannot reset connections on this machine: " + obstacle.get());
      }
    }
  }
}
