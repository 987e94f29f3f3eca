package io.starling.node.control;

import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.Vitals;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/** Everything that a {@link Controller} reads. No method blocks. */
public interface ControllerInput {
  /** The live nodes, including this one. */
  List<Member> members();

  /** The latest gossiped status of each live node, including this one. */
  List<NodeStatus> statuses();

  /** Whether a node has broadcast its shutdown, which is faster than status gossip. */
  boolean isStopping(NodeId node);

  /** The time that a stopping or stopped node has announced for its restart; zero if none. */
  default Duration restartTime(NodeId node) {
    return Duration.ZERO;
  }

  /** The latest known configuration of each segment. */
  KnownConfigurations configurations();

  /** The state of the local replicas. */
  List<SegmentSnapshot> segments();

  /** The events that operators have announced. */
  Announcements announcements();

  /** This node's memory limit. Other nodes are assumed to have the same eviction policy. */
  MemoryLimit memoryLimit();

  /** Disk space available for new copies. */
  long freeDiskBytes();

  /** Disk space left until writes are refused. */
  default long writableDiskBytes() {
    return freeDiskBytes();
  }

  /** The size of the copies that this node holds without being a member. */
  long reservedBytes();

  /** Whether a loop has become backlogged, or its load has jumped, since the last sample. */
  default boolean hasUrgentMeasure() {
    return false;
  }

  /** Whether requests queue at this node or at a peer that has answered its heartbeats. */
  default boolean hasWaitingClients(NodeId node) {
    return false;
  }

  /** How long the backups of this node's primaries have taken since the last call. */
  default SortedMap<NodeId, AcknowledgementTimes.Sum> takeAcknowledgementTimes() {
    return Collections.emptySortedMap();
  }

  /** Reads the load counters. */
  LoadSample sampleLoad(Now now);

  /**
   * Reads the machine's health. Each sample counts as one second in the failure rules, so a
   * simulation shortens their waits by returning several.
   */
  List<NodeHealth> sampleHealth(LoadMonitor load, Now now);

  /** Call it once a round. */
  default OwnMachine sampleMachine() {
    return OwnMachine.QUIET;
  }

  /** Tells the peers this node's vitals, and returns what their pings have shown. */
  default PeerExperience compareWithPeers(Vitals own) {
    return PeerExperience.NONE;
  }

  /** How often this node has crashed. */
  PastFailures pastFailures(Now now);

  /** Moves that override the controller's own choice, such as those of a simulated plan. */
  default SortedMap<Integer, MigrationRequest> scriptedMoves() {
    return Collections.emptySortedMap();
  }
}
