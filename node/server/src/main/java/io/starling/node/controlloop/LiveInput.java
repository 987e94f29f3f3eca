package io.starling.node.controlloop;

import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.ControllerInput;
import io.starling.node.control.LoadMonitor;
import io.starling.node.control.LoadSample;
import io.starling.node.control.OwnMachine;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.Vitals;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The controller's input on a real node. */
record LiveInput(
    NodeParts node,
    NodeSensors sensors,
    ClusterGossip gossip,
    Leavers leavers,
    Announcements announcements,
    PastFailures failures)
    implements ControllerInput {
  @Override
  public List<Member> members() {
    return node.membership().members();
  }

  @Override
  public List<NodeStatus> statuses() {
    return gossip.statuses();
  }

  @Override
  public boolean isStopping(NodeId peer) {
    return leavers.isLeaving(peer);
  }

  @Override
  public Duration restartTime(NodeId peer) {
    return leavers.restartTime(peer);
  }

  @Override
  public KnownConfigurations configurations() {
    return node.configurations();
  }

  @Override
  public List<SegmentSnapshot> segments() {
    if (node.loops().all().size() == 1) {
      // The same instance while nothing changes, which makes comparisons free.
      return node.loops().all().getFirst().snapshot();
    }
    List<SegmentSnapshot> segments = new ArrayList<>();
    node.loops().all().forEach(loop -> segments.addAll(loop.snapshot()));
    return segments;
  }

  @Override
  public MemoryLimit memoryLimit() {
    return node.quota().limit();
  }

  @Override
  public long freeDiskBytes() {
    return node.disk().freeBytes();
  }

  @Override
  public long writableDiskBytes() {
    long usable = node.settings().data().directory().toFile().getUsableSpace();
    long yielding = node.disk().pendingChanges().journalBytes();
    return Math.max(0, usable + yielding - node.settings().durability().diskReserveBytes());
  }

  @Override
  public long reservedBytes() {
    return node.quota().reservedBytes();
  }

  @Override
  public boolean hasUrgentMeasure() {
    return sensors.hasUrgentMeasure();
  }

  @Override
  public boolean hasWaitingClients(NodeId at) {
    return node.loops().haveClientsWaitingAt(at, node.clock().monotonicNanos());
  }

  @Override
  public SortedMap<NodeId, AcknowledgementTimes.Sum> takeAcknowledgementTimes() {
    SortedMap<NodeId, AcknowledgementTimes.Sum> sums = new TreeMap<>();
    node.loops().drainAcknowledgementTimes(sums);
    return sums;
  }

  @Override
  public LoadSample sampleLoad(Now now) {
    return sensors.load(now);
  }

  @Override
  public List<NodeHealth> sampleHealth(LoadMonitor load, Now now) {
    return List.of(sensors.health(load, now));
  }

  @Override
  public OwnMachine sampleMachine() {
    return new OwnMachine(
        OwnMachine.millisOf(node.disk().thread().takeLongestSyncNanos()),
        node.disk().isCheckpointing(),
        node.scratch().isUnderWay());
  }

  @Override
  public PeerExperience compareWithPeers(Vitals own) {
    node.pings().setVitals(own);
    return node.pings().experience(node.clock().ownNow());
  }

  @Override
  public PastFailures pastFailures(Now now) {
    return failures.at(now.wallMillis() / 1000);
  }
}
