package io.starling.node.control.health;

import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.PingMessage;
import io.starling.node.ping.PingMessage.Ping;
import io.starling.node.ping.Vitals;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;

/**
 * What one second shows of this node, beside its peers (docs/design/sick-machines.md#ailing-nodes).
 *
 * @param busy whether its own work explains slow answers, whatever its peers do
 * @param diskBusy whether a checkpoint or an arriving copy explains slow syncs
 * @param statuses of all nodes
 */
public record Symptoms(
    NodeId self,
    Vitals own,
    boolean busy,
    boolean diskBusy,
    PeerExperience peers,
    List<NodeStatus> statuses) {

  static final int RATIO = 10;
  private static final int ROUND_TRIP_MILLIS = 40;
  static final int SYNC_MILLIS = 100;

  /** No load explains a sync of this length. */
  static final int HUNG_MILLIS = 2000;

  private static final int LATE_MILLIS = 10;
  private static final double BUSY_CORES = 0.1;
  private static final double BUSY_BYTES = 5e6;
  private static final double BUSIER = 1.5;
  private static final double AS_BUSY = 0.8;
  private static final double HAS_TIME = 0.5;
  private static final double AT_LIMIT = 0.85;

  public Ailment ailment() {
    // A process that stalls also measures long syncs.
    boolean starves = answersSlowly() && peers.lateMillis() >= LATE_MILLIS;
    if (hasSlowDisk()) {
      boolean stalls = starves || (long) RATIO * peers.lateMillis() >= own.syncMillis();
      return stalls && own.syncMillis() < HUNG_MILLIS ? Ailment.PROCESSOR : Ailment.DISK;
    }
    if (answersSlowly()) {
      return starves ? Ailment.PROCESSOR : Ailment.NETWORK;
    }
    if (hasNarrowLink()) {
      return Ailment.NETWORK;
    }
    // Of the two ends of a cut link, one that lacks fewer peers than the other is not to blame.
    int lacking = Math.min(peers.silent().size(), HealthReport.SILENT_MAX);
    return cutOff().stream().anyMatch(other -> other.report().health().silent().size() <= lacking)
        ? Ailment.LINK
        : Ailment.NONE;
  }

  /** The peers that do not answer, and say through others that they get no answer either. */
  List<NodeStatus> cutOff() {
    return statuses.stream()
        .filter(other -> peers.silent().contains(other.nodeId()))
        .filter(other -> other.report().health().silent().contains(self))
        .toList();
  }

  private boolean hasSlowDisk() {
    boolean explained = own.syncMillis() < HUNG_MILLIS && (diskBusy || hasMoreTraffic());
    return own.syncMillis() >= SYNC_MILLIS
        && !explained
        && mostPeers(ping -> own.syncMillis() >= (long) RATIO * ping.vitals().syncMillis());
  }

  private boolean answersSlowly() {
    return !busy
        && !isSlowedByOwnWork()
        && !hasMoreTraffic()
        && mostPeers(ping ->
            ping.othersMillis() != PingMessage.UNKNOWN
                && ping.yourMillis() >= ROUND_TRIP_MILLIS
                && ping.yourMillis() >= (long) RATIO * ping.othersMillis());
  }

  /** In equal quotas it cannot use more than busy peers, though a new process compiles flat out. */
  private boolean isSlowedByOwnWork() {
    boolean throttled = peers.lateMillis() >= LATE_MILLIS && usesCpu(share -> share >= AT_LIMIT);
    double ratio = throttled ? AS_BUSY : BUSIER;
    return own.cores() >= BUSY_CORES
        && mostPeers(ping -> own.cores() >= ratio * ping.vitals().cores());
  }

  /** Tests the share of its CPU capacity that it has reported; false without a report. */
  private boolean usesCpu(DoublePredicate share) {
    return statuses.stream()
        .anyMatch(it -> it.nodeId().equals(self) && share.test(it.report().utilisation().cpu()));
  }

  /** Two primaries find it late, although it has time and its disk is quick. */
  private boolean hasNarrowLink() {
    return !busy
        && !diskBusy
        && !hasMoreTraffic()
        && peers.lateMillis() < LATE_MILLIS
        && own.syncMillis() < ROUND_TRIP_MILLIS
        && primariesFindingItLate() >= 2
        && usesCpu(share -> share < HAS_TIME);
  }

  long primariesFindingItLate() {
    return statuses.stream().filter(other -> other.report().health().late().contains(self)).count();
  }

  private boolean hasMoreTraffic() {
    return own.networkBytes() >= BUSY_BYTES
        && mostPeers(ping -> own.networkBytes() >= BUSIER * ping.vitals().networkBytes());
  }

  private boolean mostPeers(Predicate<Ping> says) {
    return 2 * peers.pings().stream().filter(says).count() > peers.pings().size();
  }
}
