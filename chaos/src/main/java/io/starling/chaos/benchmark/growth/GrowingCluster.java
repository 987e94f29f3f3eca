package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HttpProbe;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.NodeReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Drives a Starling cluster whose last node, the new node, joins during a benchmark. */
public final class GrowingCluster {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SPREAD_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SPREAD_QUIET = Duration.ofSeconds(5);
  private static final Duration FILL_QUIET = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final ClusterUnderTest nodes;
  private final Operator operator;
  private final ServerProcess newNode;

  private GrowingCluster(ClusterUnderTest nodes) {
    this.nodes = nodes;
    this.operator = new Operator(nodes, nodes.password());
    this.newNode = nodes.processes().getLast();
  }

  /** Waits until the first node has spread its primary roles. The caller closes the nodes. */
  public static GrowingCluster settled(ClusterUnderTest nodes) throws InterruptedException {
    GrowingCluster cluster = new GrowingCluster(nodes);
    cluster.operator.awaitSpread(SPREAD_QUIET, SPREAD_TIMEOUT);
    return cluster;
  }

  /** Starts the new node and waits until it is up. */
  void join() throws IOException, InterruptedException {
    nodes.join(newNode, START_TIMEOUT);
  }

  /** Waits until the new node sees all the others, and returns its id. */
  String awaitMembership() throws IOException, InterruptedException {
    operator.await("the new node has joined", START_TIMEOUT, () -> poll().joined());
    return operator.id(newNode);
  }

  /** Starts the new node and times the transfer of its share of the entries. */
  public JoinTimer.Result timeJoin(int entries, Duration pollInterval, Duration timeout)
      throws IOException, InterruptedException {
    newNode.start();
    return JoinTimer.measure(
        pollInterval, nodes.processes(), this::poll, entries * 3L / 4, timeout);
  }

  private JoinTimer.State poll() {
    return NodeMetrics.joinState(Operator.admin(newNode), nodes.processes().size());
  }

  /** Waits until the new node holds copies and migrations have stopped, or the timeout passes. */
  GrowReport.Moved awaitFilled(Duration timeout, Consumer<String> status)
      throws InterruptedException {
    GrowReport.Moved moved = new GrowReport.Moved(0, 0, 0, /* emptied= */ false);
    long changedNanos = System.nanoTime();
    long deadline = changedNanos + timeout.toNanos();
    while (System.nanoTime() - deadline < 0) {
      NodeReport node = operator.self(newNode).orElse(null);
      List<NodeReport> all = operator.nodes();
      if (node != null && !all.isEmpty()) {
        int moves = all.stream().mapToInt(each -> each.load().moveTotals().underWay()).sum();
        int fair = all.stream().mapToInt(NodeReport::copies).sum() / all.size();
        if (moves > 0 || node.copies() != moved.copies()) {
          changedNanos = System.nanoTime();
        }
        moved = new GrowReport.Moved(node.copies(), node.primaries(), fair, /* emptied= */ false);
        if (node.copies() > 0 && System.nanoTime() - changedNanos > FILL_QUIET.toNanos()) {
          break;
        }
        status.accept(
            "%d of %d copies, %d primaries, %d moves"
                .formatted(node.copies(), fair, node.primaries(), moves));
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return moved;
  }

  /** Drains and stops the new node. Returns whether it was empty within the timeout. */
  boolean drain(Duration timeout, Consumer<String> status)
      throws IOException, InterruptedException {
    String _ = operator.tell(newNode, "drain", Map.of());
    long deadline = System.nanoTime() + timeout.toNanos();
    int copies = Integer.MAX_VALUE;
    while (copies > 0 && System.nanoTime() - deadline < 0) {
      copies = operator.self(newNode).map(NodeReport::copies).orElse(copies);
      status.accept(copies + " copies left");
      Thread.sleep(POLL_INTERVAL);
    }
    nodes.leave(newNode, STOP_TIMEOUT);
    return copies == 0;
  }

  /** Disables automatic moves on every running node. */
  void pauseMoves() throws IOException {
    for (ServerProcess node : nodes.processes()) {
      if (node.isRunning()) {
        String _ = operator.tell(node, "pause-moves", Map.of());
      }
    }
  }

  /** Manual moves, starting from the placement that the first node reports now. */
  ManualMoves manualMoves() throws IOException {
    return operator
        .seenBy(nodes.processes().getFirst(), /* withSegments= */ true)
        .map(status -> new ManualMoves(status, nodes.password()))
        .orElseThrow(() -> new IOException("the first node does not respond"));
  }

  /** The seals of all nodes that respond. */
  Seals seals() {
    return Seals.parse(
        nodes.processes().stream()
            .flatMap(node -> HttpProbe.get(Operator.admin(node), "/metrics").stream())
            .collect(Collectors.joining("\n")));
  }
}
