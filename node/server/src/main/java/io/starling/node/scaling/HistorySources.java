package io.starling.node.scaling;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Chooses the peers to ask for a longer demand history: several at the start, then one at long
 * intervals.
 */
public final class HistorySources {
  /** The first peer may be as new as this node. */
  private static final int ANSWERS_WANTED = 5;

  /** Peers of an earlier release never answer. */
  private static final int ATTEMPTS_MAX = 12;

  /** Time for the membership and the events to arrive. */
  private static final long START_NANOS_MIN = Duration.ofSeconds(5).toNanos();

  private static final long INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

  private final SortedSet<NodeId> answered = new TreeSet<>();
  private final long startNanos;
  private long askedNanos;
  private int attempts;
  private boolean starting = true;

  public HistorySources(long nowNanos) {
    startNanos = nowNanos;
    askedNanos = nowNanos;
  }

  /** The peer to ask now. Call it only while no request is open. */
  public Optional<NodeId> next(List<NodeId> peers, long nowNanos) {
    boolean enough =
        answered.containsAll(peers)
            || answered.size() >= ANSWERS_WANTED
            || attempts >= ATTEMPTS_MAX;
    if (enough && nowNanos - startNanos >= START_NANOS_MIN) {
      starting = false;
    }
    boolean due = starting ? !enough : nowNanos - askedNanos >= INTERVAL_NANOS;
    if (!due || peers.isEmpty()) {
      return Optional.empty();
    }
    askedNanos = nowNanos;
    return Optional.of(peers.get(attempts++ % peers.size()));
  }

  public void answered(NodeId peer) {
    if (starting) {
      answered.add(peer);
    }
  }

  /** Whether a peer may still have history that this node lacks. */
  public boolean isStarting() {
    return starting;
  }
}
