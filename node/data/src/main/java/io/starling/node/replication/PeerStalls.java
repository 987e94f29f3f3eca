package io.starling.node.replication;

import io.starling.node.lease.LeaseSettings;
import io.starling.storage.id.NodeId;
import java.util.TreeMap;

/**
 * For how long peers have lately stood still, and come back; and from that, how much longer than
 * its lease a silent primary is waited for. To take over from one that is only slow leaves its
 * writes with an unknown outcome, and makes work where there is too much of it already.
 *
 * <p>As with an accrual failure detector (Hayashibara et al., 2004) silence is judged by what has
 * been usual. A peer that was always in time, or whose connection has broken, is given nothing. If
 * this loop is late itself, all seem to have stood still, and all are waited for. Only a hint: what
 * is right rests on leases alone. Belongs to one loop.
 */
public final class PeerStalls {
  /** The next stall may be so many times as long as the worst of late. */
  private static final int MARGIN = 3;

  /** In leases: a primary that has stood still for longer gives up by itself ({@link Leader}). */
  private static final int STALL_MAX = 2;

  /** In leases: so long it takes until a stall counts for nothing, and less all the while. */
  private static final int MEMORY = 100;

  private final long leaseNanos;
  private final long renewalNanos;
  private final TreeMap<NodeId, Long> askedAtNanos = new TreeMap<>();
  private final TreeMap<NodeId, Stall> worst = new TreeMap<>();

  private record Stall(long nanos, long endedAtNanos) {}

  PeerStalls(LeaseSettings lease) {
    this.leaseNanos = lease.grantedNanos();
    this.renewalNanos = lease.renewal().toNanos();
  }

  /** A peer asks for its leases, as it does once in each renewal if it is well. */
  public void asked(NodeId peer, long nowNanos) {
    Long before = askedAtNanos.put(peer, nowNanos);
    if (before != null) {
      stalled(peer, nowNanos - before - renewalNanos, nowNanos);
    }
  }

  /** A peer has answered a request for leases; so one is known before it leads anything. */
  public void answered(NodeId peer, long tookNanos, long nowNanos) {
    stalled(peer, tookNanos, nowNanos);
  }

  /** A peer expects a long garbage collection. It counts as the longest stall. */
  public void warned(NodeId peer, long nowNanos) {
    stalled(peer, STALL_MAX * leaseNanos, nowNanos);
  }

  private void stalled(NodeId peer, long nanos, long nowNanos) {
    if (nanos <= STALL_MAX * leaseNanos && nanos > worstNanos(peer, nowNanos)) {
      worst.put(peer, new Stall(nanos, nowNanos));
    }
  }

  /** The connection to a peer broke. */
  public void lost(NodeId peer) {
    askedAtNanos.remove(peer);
    worst.remove(peer);
  }

  /** How long a peer is waited for after its lease has run out: 0 to a lease and a renewal. */
  long graceNanos(NodeId peer, long nowNanos) {
    long expected = Math.min(MARGIN * worstNanos(peer, nowNanos), STALL_MAX * leaseNanos);
    return Math.max(0, renewalNanos + expected - leaseNanos);
  }

  private long worstNanos(NodeId peer, long nowNanos) {
    Stall stall = worst.get(peer);
    if (stall == null) {
      return 0;
    }
    double faded = (nowNanos - stall.endedAtNanos) / (double) (MEMORY * leaseNanos);
    return (long) (stall.nanos * Math.max(0, 1 - faded));
  }
}
