package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.Moment;
import io.starling.chaos.evaluation.lapse.DayReport.PolicyDay;
import io.starling.chaos.evaluation.lapse.DayRun.Pace;
import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.arena.Staging.Flags;
import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.load.PacedLoad;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The nodes that follow one policy, and their clients. What a node is short of is its line to the
 * clients: unlike a part of a processor, that carries the same on every machine and in every
 * minute.
 */
final class DayCluster implements AutoCloseable {
  private static final Duration PLACING_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CALM = Duration.ofSeconds(2);

  private final DayPolicy policy;
  private final PlayedLoad load;
  private final Pace pace;
  private final DayLoad requests;
  private final Arena arena;
  private final Operator operator;
  private final List<ServerProcess> nodes;
  private final IsolatedNetwork network;
  private final Attendance attendance;
  private final ReportedDecisions decisions;
  private final Placements placements;

  /** Starts the nodes. */
  DayCluster(ClusterOptions options, DayPolicy policy, PlayedLoad load, Pace pace)
      throws IOException, InterruptedException {
    this.policy = policy;
    this.load = load;
    this.pace = pace;
    this.arena = Arena.open(options, staging(policy, load, pace));
    this.operator = arena.operator();
    this.nodes = arena.cluster().members();
    this.network = arena.cluster().network().orElseThrow();
    LatencyRecorder latency = new LatencyRecorder();
    this.requests = new DayLoad(load.segments(), arena.clients().clients(), latency);
    this.attendance =
        new Attendance(network::bytesToClients, nodes.size(), pace.lineBytesPerSecond(), latency);
    this.decisions = decisions(operator, nodes);
    this.placements =
        new Placements(
            load, (double) pace.rate() * DayLoad.BYTES_PER_REQUEST / pace.lineBytesPerSecond());
  }

  private static Staging staging(DayPolicy policy, PlayedLoad load, Pace pace) {
    long capacity = Math.round(pace.lineBytesPerSecond() * DayLoad.TRAFFIC_PER_BYTE_READ);
    List<String> flags = new ArrayList<>(policy.flags(pace.hourSeconds()));
    flags.addAll(List.of("--segments", Integer.toString(load.segments())));
    flags.addAll(List.of("--capacity", "network=" + capacity, "--balance-on", "network"));
    flags.addAll(List.of("--strategy", "aggressive"));
    return Staging.of(/* parted= */ true, Recovery.BY_CLIENT)
        .withFlags(new Flags(List.of(), flags));
  }

  private static ReportedDecisions decisions(Operator operator, List<ServerProcess> nodes) {
    return new ReportedDecisions(
        nodes.stream()
            .map(node -> (ReportedDecisions.Log) () -> operator.tell(node, "decisions", Map.of()))
            .toList());
  }

  /** Makes it like those of the other policies: every key is there, each node leads one range. */
  void prepare() throws IOException, InterruptedException {
    tellAll("pause-moves");
    operator.awaitSpread(CALM, PLACING_TIMEOUT);
    SortedMap<String, ServerProcess> byId = operator.byId();
    List<String> ids = List.copyOf(byId.keySet());
    for (SegmentReport segment : misplaced(ids)) {
      operator.persuade(
          Objects.requireNonNull(byId.get(segment.primary())),
          "move",
          Map.of("segment", Integer.toString(segment.segment()), "to", leader(segment, ids)),
          PLACING_TIMEOUT);
    }
    operator.await(
        "each node is primary for one range", PLACING_TIMEOUT, () -> misplaced(ids).isEmpty());
    requests.fill();
  }

  private List<SegmentReport> misplaced(List<String> ids) {
    return operator.segments().stream()
        .filter(segment -> !segment.primary().equals(leader(segment, ids)))
        .toList();
  }

  private String leader(SegmentReport segment, List<String> ids) {
    return ids.get(segment.segment() * ids.size() / load.segments());
  }

  /** Adds this cluster's clients to the load. */
  void call(PacedLoad clients, Schedule schedule) {
    requests.start(clients, schedule);
  }

  /** Imports the history of the days before one that begins then. */
  void tellThePast(long beginsAtMillis) throws IOException {
    new PastDays(load, pace.speed(), pace.rate()).tell(operator, nodes, beginsAtMillis);
  }

  /** The day begins: lines are narrow, the policy is followed, and everything counts. */
  void begin() throws IOException {
    for (int node = 0; node < nodes.size(); node++) {
      network.narrow(node, pace.lineBytesPerSecond());
    }
    if (policy != DayPolicy.STATIC) {
      tellAll("resume-moves");
    }
    attendance.begin(System.nanoTime());
  }

  /** A second is over, at this hour of the played day; says how it is, for people. */
  String look(double hour) throws IOException {
    Moment moment = attendance.look(hour, System.nanoTime());
    return "%s %.0f %% (%d)".formatted(policy, 100 * moment.busiest(), attendance.violations());
  }

  /** In a thread of its own: a busy node takes seconds to answer. */
  void askForDecisions() {
    Thread _ = Thread.startVirtualThread(decisions::ask);
  }

  /** Likewise; what a node says counts for the time at which it has said it. */
  void askForPrimaries(Schedule schedule) {
    Thread _ =
        Thread.startVirtualThread(() -> {
          List<String> primaries =
              operator.segments().stream().map(SegmentReport::primary).toList();
          if (primaries.size() == load.segments()) {
            placements.add(schedule.played(System.nanoTime()), primaries);
          }
        });
  }

  /** What the day was like that began then. Data and logs are kept unless it comes to this. */
  PolicyDay day(long beganMillis) throws IOException {
    DayMoves moves = DayMoves.of(decisions.all(), beganMillis, load, pace.speed());
    arena.forgetData();
    Latencies all = attendance.latency();
    return new PolicyDay(
        policy.toString(),
        all.millis(50),
        all.millis(99),
        all.millis(99.9),
        all.count(),
        all.errorCount(),
        attendance.violations(),
        moves,
        DayReport.preparation(placements),
        attendance.moments());
  }

  private void tellAll(String action) throws IOException {
    for (ServerProcess node : nodes) {
      String _ = operator.tell(node, action, Map.of());
    }
  }

  @Override
  public void close() {
    arena.close();
  }
}
