package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.load.PacedLoad;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.ScaleReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Polls the advice and the spare node's share on its own thread, since a busy node answers late.
 */
final class SpareWatch implements PacedLoad.Sender {
  private static final long INTERVAL_NANOS = 2_000_000_000L;

  /** What the first node last reported. The spare has no copies until it has joined. */
  record State(int copies, int evenCopies, int primaries, int evenPrimaries, String advice) {
    /** Placement weighs load and size, and so does not end at exactly equal counts. */
    private static final double FILLED_SHARE = 0.9;

    /**
     * Only primary roles relieve the others of reads. Under skewed load their counts differ more.
     */
    private static final double ROLES_SHARE = 0.5;

    boolean isFilled() {
      return primaries > 0
          && primaries >= ROLES_SHARE * evenPrimaries
          && copies >= FILLED_SHARE * evenCopies;
    }
  }

  private final AdminClient admin;
  private final int sparePort;
  private volatile State state = new State(0, 0, 0, 0, "none");

  SpareWatch(ReplayCluster cluster) {
    admin = cluster.nodes().admin();
    sparePort = cluster.spareAdminPort();
  }

  State state() {
    return state;
  }

  @Override
  public long send(long dueNanos) {
    try {
      state = poll();
    } catch (IOException e) {
      state =
          new State(
              state.copies(),
              state.evenCopies(),
              state.primaries(),
              state.evenPrimaries(),
              "unknown: " + e.getMessage());
    }
    return System.nanoTime() + INTERVAL_NANOS;
  }

  private State poll() throws IOException {
    List<NodeReport> nodes = admin.status(/* withSegments= */ false).nodes();
    Optional<NodeReport> spare =
        nodes.stream().filter(node -> node.adminPort() == sparePort).findFirst();
    return new State(
        spare.map(NodeReport::copies).orElse(0),
        nodes.stream().mapToInt(NodeReport::copies).sum() / ReplayCluster.NODES_MAX,
        spare.map(NodeReport::primaries).orElse(0),
        nodes.stream().mapToInt(NodeReport::primaries).sum() / ReplayCluster.NODES_MAX,
        ScaleReport.fetch(admin)
            .map(advice ->
                "%d (%s, lead %d s)"
                    .formatted(advice.needed(), advice.reason(), advice.leadSeconds()))
            .orElse("none"));
  }
}
