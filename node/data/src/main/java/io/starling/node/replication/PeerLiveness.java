package io.starling.node.replication;

import io.starling.node.quota.Headroom;
import io.starling.node.quota.Shortage;
import io.starling.storage.id.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * When this loop last heard from each peer, and whether that had room for more data. Only a hint
 * where to begin something; what is right never depends on it.
 */
public final class PeerLiveness {
  private final long leaseNanos;
  private final TreeMap<NodeId, Long> heardNanos = new TreeMap<>();
  private final TreeSet<NodeId> reachable = new TreeSet<>();
  private final TreeMap<NodeId, Shortage> shortages = new TreeMap<>();
  private final TreeMap<NodeId, Headroom> headrooms = new TreeMap<>();

  /**
   * @param leaseNanos how long a lease lasts: peers that are well say something many times in it
   */
  public PeerLiveness(long leaseNanos) {
    this.leaseNanos = leaseNanos;
  }

  /** A message of this peer came in. */
  public void heard(NodeId peer, long nowNanos) {
    heardNanos.put(peer, nowNanos);
  }

  /** A peer has said what it is short of; null if it has room. */
  public void reported(NodeId peer, @Nullable Shortage shortage) {
    if (shortage == null) {
      shortages.remove(peer);
    } else {
      shortages.put(peer, shortage);
    }
  }

  @Nullable Shortage shortageOf(NodeId peer) {
    return shortages.isEmpty() ? null : shortages.get(peer);
  }

  /** It outlasts the connection: a member that is away catches up later. */
  public void setHeadroom(NodeId peer, Headroom headroom) {
    headrooms.put(peer, headroom);
  }

  Headroom headroomOf(NodeId peer) {
    return headrooms.getOrDefault(peer, Headroom.UNKNOWN);
  }

  boolean hasShortage() {
    return !shortages.isEmpty();
  }

  /** This loop has stood still for so long, until now: that was not the silence of its peers. */
  public void stoodStill(long nanos, long nowNanos) {
    heardNanos.replaceAll((peer, heard) -> heard + Math.min(nanos, nowNanos - heard));
  }

  /** The connection to this peer broke. */
  public void lost(NodeId peer) {

    heardNanos.remove(peer);
    shortages.remove(peer);
    reachable.remove(peer);
  }

  /** Whether a message of this peer came in lately; a pause of a lease is forgiven. */
  public boolean isReachable(NodeId peer, long nowNanos) {
    return silentNanos(peer, nowNanos) < 2 * leaseNanos;
  }

  /** Whether a peer has become reachable since the previous call. */
  boolean takeNewlyReachable(long nowNanos) {
    boolean found = false;
    for (NodeId peer : heardNanos.keySet()) {
      if (isReachable(peer, nowNanos)) {
        found |= reachable.add(peer);
      } else {
        reachable.remove(peer);
      }
    }
    return found;
  }

  /** Whether this peer has not been heard since its connection broke, or at all. */
  boolean isDisconnected(NodeId peer) {
    return !heardNanos.containsKey(peer);
  }

  /** Whether this peer has lost its leases, by all that is heard of it. */
  public boolean isSilent(NodeId peer, long nowNanos) {
    return silentNanos(peer, nowNanos) >= leaseNanos;
  }

  private long silentNanos(NodeId peer, long nowNanos) {
    Long heard = heardNanos.get(peer);
    return heard == null ? Long.MAX_VALUE : nowNanos - heard;
  }
}
