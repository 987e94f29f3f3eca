package io.starling.node.control.balance;

import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Stamp;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How long ago this node last heard something new of each other. */
final class StatusAges {
  private final PerNode<Heard> heard = new PerNode<>();

  /** Updated in place, since every node has news every second. */
  private static final class Heard {
    private long incarnation = -1;
    private long version;
    private long atNanos;
  }

  synchronized void observe(List<NodeStatus> statuses, long nowNanos) {
    for (NodeStatus status : statuses) {
      Heard last = heard.get(status.nodeId());
      if (last == null) {
        last = new Heard();
        heard.put(status.nodeId(), last);
      }
      Stamp stamp = status.stamp();
      if (stamp.version() != last.version || stamp.incarnation() != last.incarnation) {
        last.incarnation = stamp.incarnation();
        last.version = stamp.version();
        last.atNanos = nowNanos;
      }
    }
    heard.forgetAbsent(statuses);
  }

  /** Whether the last news of a node is older than this, or there is none. */
  synchronized boolean isOlder(NodeId node, long nowNanos, long ageNanos) {
    Heard last = heard.get(node);
    return last == null || nowNanos - last.atNanos > ageNanos;
  }

  /** May be called from any thread. */
  synchronized Optional<Duration> age(NodeId node, long nowNanos) {
    return Optional.ofNullable(heard.get(node))
        .map(last -> Duration.ofNanos(Math.max(0, nowNanos - last.atNanos)));
  }
}
