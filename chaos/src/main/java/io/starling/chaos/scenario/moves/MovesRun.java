package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Filling;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.HostCommand.Ended;
import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.workload.ClientPool;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.chaos.harness.workload.WorkloadReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One run: segments with something in them, clients, one trial after the other, a verdict. */
final class MovesRun {
  private static final Duration SPREAD_CALM = Duration.ofSeconds(5);
  private static final Duration SPREAD_TIMEOUT = Duration.ofSeconds(60);

  /** Former holders keep their copies for a while, see {@link SurviveMovesCommand#PROBATION}. */
  private static final Duration RESERVE_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration LAST_PAUSE = Duration.ofSeconds(3);
  private static final int FILLERS = 2;

  /** Some phases last for milliseconds: a blow may come too late for them. */
  private static final int TRIES_MAX = 8;

  private final Arena arena;
  private final ClusterOptions cluster;
  private final Operator operator;
  private final Registers registers;
  private final Optional<OwnDisk> disk;
  private final long seed;
  private final PrintWriter progress;

  MovesRun(
      Arena arena,
      ClusterOptions cluster,
      Entries entries,
      Optional<OwnDisk> disk,
      long seed,
      PrintWriter progress) {
    this.arena = arena;
    this.cluster = cluster;
    this.operator = arena.operator();
    this.registers = new Registers(entries);
    this.disk = disk;
    this.seed = seed;
    this.progress = progress;
  }

  /**
   * @param tripwire that the nodes heed
   * @param timeMax after which no further trial begins
   * @throws IOException if a node does not come back, with the end of its log
   */
  MovesReport run(List<Trial> plan, Tripwire tripwire, Duration timeMax)
      throws IOException, InterruptedException {
    fill();
    List<StoreClient> clients = arena.clients().clients();
    Workload workload = new Workload(cluster.load().withSeed(seed), clients);
    MoveTrials trials = new MoveTrials(arena, disk, tripwire, seed, progress);
    long start = System.nanoTime();
    workload.start();
    try {
      List<Trial> next = plan;
      for (int tries = 0; tries < TRIES_MAX; tries++) {
        for (Trial trial : next) {
          if (System.nanoTime() - start < timeMax.toNanos()) {
            trials.run(trial);
          }
        }
        next = Trial.missed(plan, trials.records());
      }
      Thread.sleep(LAST_PAUSE);
    } finally {
      workload.stop();
    }
    return report(plan, trials.records(), workload, clients);
  }

  private void fill() throws IOException, InterruptedException {
    progress.println("waiting for primaries to be balanced ...");
    operator.awaitSpread(SPREAD_CALM, SPREAD_TIMEOUT);
    Entries entries = registers.entries();
    progress.println(
        "writing %,d entries of %,d B ...".formatted(entries.large(), entries.largeSize()));
    try (ClientPool writers =
        arena.clients(arena.cluster().addresses(ClientPort.ANY_KEY), ClientPort.ANY_KEY, FILLERS)) {
      new Filling(registers, writers.clients()).write();
    }
  }

  private MovesReport report(
      List<Trial> plan, List<TrialRecord> records, Workload workload, List<StoreClient> clients)
      throws IOException, InterruptedException {
    progress.println("reading back all keys ...");
    WorkloadReport judged = workload.judge(clients.getFirst());
    long unread = new Filling(registers, clients).read();
    progress.println("starling verify ...");
    Ended verification = arena.verify();
    List<String> reserves = operator.awaitEmptyReserves(RESERVE_TIMEOUT);
    return new MovesReport.Findings(
            cluster.setting("starling"),
            plan,
            records,
            judged,
            registers,
            unread,
            verification,
            reserves)
        .report();
  }
}
