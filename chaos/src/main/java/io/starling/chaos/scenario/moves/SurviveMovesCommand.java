package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.OtherOptions;
import io.starling.chaos.harness.arena.OwnDisks;
import io.starling.chaos.harness.arena.ReportOption;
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
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling survive-moves}. */
@Command(
    name = "survive-moves",
    header = "Inject faults in each phase of a segment move.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nRuns a local cluster under mixed load, moves one segment at a time, and injects:",
      "  source, target, third   SIGKILL to the old primary, the new primary",
      "                          or another replica",
      "  two                     SIGKILL to two of these at once",
      "  disk                    a full disk on the target (needs root)",
      "  cut                     six connection resets between source and target",
      "                          (needs root)",
      "%nPhases: offered, loading, verifying, ramping, sealed, switching, probation. Some last" + " only milliseconds, so the source's log decides which phase a fault counts for." + " The source waits for the fault in the sealed phase, and when a missed short" + " phase is retried.",
      "%nPasses if every fault was injected in each of its phases, no acknowledged write is" + " lost, the history is linearizable, every move completes or rolls back within a" + " minute, `starling verify` finds all replicas equal, and all migration reserves" + " are released."
    },
    footer = {
      "%nExamples:",
      "    starling survive-moves --nodes 5",
      "    starling survive-moves --phases sealed,switching --faults source,target --rounds 5",
      "%nExit codes: 0 passed, 1 failed, 2 invalid arguments."
    })
public final class SurviveMovesCommand implements Callable<Integer> {
  /** How long former holders keep their copies here: a run shall see the end of it. */
  static final String PROBATION = "8s";

  /** Where the source is: the table is part of it. */
  private static final Path README = Path.of("chaos", "README.md");

  private static final String TABLE = "moves";

  private static final List<String> BESIDE_RECORD =
      List.of("--nodes", "--rounds", "--seed", "--client", "--mode", "--node-option", "--json");

  private static final int KIB = 1 << 10;

  /** More segments make a cluster slower to come back, and moves too short to be hit. */
  private static final String SEGMENTS = "16";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--phases",
      paramLabel = "PHASE",
      split = ",",
      description = "Phases to test. Default: all.")
  private List<String> phases = MigrationFault.PHASES.stream().map(MigrationFault::word).toList();

  @Option(
      names = "--blows",
      paramLabel = "FAULT",
      split = ",",
      description = "Faults to inject: source, target, third, two, disk, cut. Default: all.")
  private List<String> blows =
      Arrays.stream(MigrationFault.values()).map(MigrationFault::word).toList();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "1",
      description = "Trials per fault and phase. Default: ${DEFAULT-VALUE}.")
  private int rounds = 1;

  @Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "0",
      description = "Maximum number of planned trials; 0 is unlimited. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "3600",
      description = "Start no move after this time. Default: ${DEFAULT-VALUE}.")
  private int seconds = 3600;

  @Option(
      names = "--entries",
      paramLabel = "N",
      defaultValue = "256",
      description = "Number of entries to preload. Default: ${DEFAULT-VALUE}.")
  private int entries = 256;

  @Option(
      names = "--entry-size",
      paramLabel = "KIB",
      defaultValue = "1024",
      description = "Size of each entry in KiB. Default: ${DEFAULT-VALUE}.")
  private int entryKib = 1024;

  @Option(
      names = "--move-bandwidth",
      paramLabel = "SIZE",
      defaultValue = "10m",
      description =
          "Move bandwidth per second; a low value leaves time for the fault. Default:" + " ${DEFAULT-VALUE}.")
  private String bandwidth = "10m";

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Of calls, order and victims; not of their timing. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Option(
      names = "--record",
      description =
          "Update the table in docs/fault-results.md. Run from the repository root.")
  private boolean record;

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ReportOption report = new ReportOption();

  @Override
  public Integer call() throws Exception {
    if (!record) {
      return report.print(spec, run());
    }
    OtherOptions.refuse(spec, "--record", BESIDE_RECORD);
    String commit = SourceCommit.of(OwnProgram.jar());
    MovesReport result = run();
    int exitCode = report.print(spec, result);
    Readme.replace(README, TABLE, MovesText.markdown(result, commit));
    return exitCode;
  }

  private MovesReport run() throws IOException, InterruptedException {
    List<MigrationFault> wanted = blows.stream().map(MigrationFault::ofWord).toList();
    List<MovePhase> aimed = phases.stream().map(MigrationFault::phaseOfWord).toList();
    requireNodes();
    requireMeans(wanted);
    try (Tripwire tripwire = new Tripwire()) {
      return run(Trial.plan(aimed, wanted, rounds, count, seed), tripwire);
    }
  }

  private MovesReport run(List<Trial> plan, Tripwire tripwire)
      throws IOException, InterruptedException {
    PrintWriter progress = report.progress(spec);
    String last = "node" + cluster.nodes();
    OwnDisks ground = new OwnDisks(List.of(last));
    Staging staging =
        Staging.of(/* parted= */ false, Recovery.BY_CALLER).withFlags(flags(tripwire));
    boolean needsDisk = plan.stream().anyMatch(trial -> trial.blow() == MigrationFault.DISK);
    try (Arena arena = Arena.open(cluster, needsDisk ? staging.withGround(ground) : staging)) {
      Entries filling = new Entries(1, Entries.SIZE_MIN, entries, entryKib * KIB);
      MovesRun run = new MovesRun(arena, cluster, filling, ground.disk(last), seed, progress);
      MovesReport result = run.run(plan, tripwire, Duration.ofSeconds(seconds));
      cluster.settle(arena, result, progress);
      return result;
    }
  }

  private Flags flags(Tripwire tripwire) {
    List<String> jvm = new ArrayList<>();
    jvm.add("-Dorg.slf4j.simpleLogger.log.io.starling.node.loop.TransitionLog=debug");
    jvm.add("-Dorg.slf4j.simpleLogger.log.io.starling.node.control.progress.MoveLog=debug");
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
