package io.starling.node.dimensions;

import static io.starling.node.dimensions.TrackedCluster.NODES;
import static io.starling.node.dimensions.TrackedCluster.SEGMENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.Controller;
import io.starling.node.control.ControllerSettings;
import io.starling.node.control.HealthyNode;
import io.starling.node.control.LoadSample;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.load.SegmentMeasure;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From sampled keys to moves, through three real controllers in virtual time. */
@Tag("long")
class DimensionEventMovesTest {
  private static final int RATE = 500;
  private static final int REPLY_BYTES = 1_000;
  private static final double CAPACITY = 10e6;
  private static final List<Integer> TENANT_SEGMENTS = List.of(0, 3, 6, 9, 12, 15);

  private final TrackedCluster cluster = new TrackedCluster();
  private final KnownConfigurations configurations = new KnownConfigurations(SEGMENTS, () -> 0);
  private final Map<NodeId, NodeStatus> statuses = new TreeMap<>();
  private final List<FakeNode> nodes = IntStream.range(0, 3).mapToObj(FakeNode::new).toList();
  private final SortedMap<Integer, TargetConfiguration> targets = new TreeMap<>();
  private final Set<Integer> moved = new TreeSet<>();

  @Test
  void movesTheTenantsSegmentsBeforeItsEvent() {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      cluster.setRate(TENANT_SEGMENTS.contains(segment) ? "42" : "other", segment, RATE);
      adopt(new Configuration(segment, 1, NODES.get(segment % 3), NODES), at(cluster.now));
    }
    // The first node to measure its load would take the others for idle.
    nodes.forEach(node -> node.controller.balancer().pause(true, cluster.now));
    run(60);
    nodes.forEach(node -> node.controller.balancer().pause(false, cluster.now));

    cluster.announce("tenant=unused", 600, 3_600, 3);
    run(900);
    assertEquals(Set.of(), moved);
    assertEquals(1, busiestDuringTheEvent());

    cluster.announce("tenant=42", 1_800, 3_600, 3);
    run(1_795);
    assertFalse(Collections.disjoint(TENANT_SEGMENTS, moved), moved::toString);
    assertTrue(busiestDuringTheEvent() <= 0.75, moved::toString);
  }

  private double busiestDuringTheEvent() {
    int[] rates = new int[3];
    for (int segment = 0; segment < SEGMENTS; segment++) {
      rates[cluster.primaries[segment]] += TENANT_SEGMENTS.contains(segment) ? 3 * RATE : RATE;
    }
    return Arrays.stream(rates).max().orElseThrow() * REPLY_BYTES / CAPACITY;
  }

  private static Now at(long millis) {
    return new Now(millis * 1_000_000, millis);
  }

  private void run(int seconds) {
    for (int second = 0; second < seconds; second++) {
      Now now = at(cluster.now + 1000L * (second % 5));
      nodes.forEach(node -> node.controller.tick(now));
      for (var target = targets.pollFirstEntry();
          target != null;
          target = targets.pollFirstEntry()) {
        Configuration old = configurations.of(target.getKey());
        if (!old.primary().equals(target.getValue().placement().primary())) {
          moved.add(old.segment());
          adopt(
              new Configuration(
                  old.segment(), old.epoch() + 1, target.getValue().placement().primary(), NODES),
              now);
        }
      }
      if (second % 5 == 4) {
        cluster.run(5);
      }
    }
  }

  private void adopt(Configuration decided, Now now) {
    configurations.learned(decided);
    cluster.primaries[decided.segment()] = NODES.indexOf(decided.primary());
    nodes.forEach(node -> node.controller.adopted(decided, now));
  }

  /** Holds a copy of every segment, so a move only passes the primary role. */
  private final class FakeNode extends HealthyNode implements Announcements {
    final int index;
    final Controller controller;
    final long[] reads = new long[SEGMENTS];

    FakeNode(int index) {
      this.index = index;
      this.controller =
          new Controller(
              new ControllerSettings(
                  NODES.get(index),
                  new Endpoints("localhost", 1, 2, 3, 4, ""),
                  SpreadSettings.of(3),
                  Duration.ofSeconds(60),
                  Duration.ZERO,
                  Policy.of(Strategy.BALANCED).withBalanceOn(BalanceOn.NETWORK),
                  new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15)),
                  MigrationSettings.DEFAULT,
                  1000,
                  true),
              FailureModel.UNTAUGHT,
              0,
              this,
              this);
    }

    @Override
    public List<KnownEvent> of(int segment) {
      return cluster.trackers.get(index).segmentEvents().of(segment);
    }

    @Override
    public long edition() {
      return cluster.trackers.get(index).segmentEvents().edition();
    }

    @Override
    public Announcements announcements() {
      return this;
    }

    @Override
    public LoadSample sampleLoad(Now now) {
      List<SegmentMeasure> measures = new ArrayList<>();
      for (int segment = 0; segment < SEGMENTS; segment++) {
        boolean leads = cluster.primaries[segment] == index;
        reads[segment] += leads ? RATE : 0;
        measures.add(
            new SegmentMeasure(
                segment,
                leads,
                1,
                100,
                0,
                0,
                KeyShares.NONE,
                new DemandCount(reads[segment], 0, 0, 0, 0, REPLY_BYTES * reads[segment], 0)));
      }
      return new LoadSample(
          new Resources(1, 1e9, 1e9, CAPACITY),
          new MachineReading(
              now.monotonicNanos(), 0, 0, 0, REPLY_BYTES * Arrays.stream(reads).sum()),
          List.of(
              new LoopMeasure(
                  now.monotonicNanos(),
                  now.wallMillis(),
                  0,
                  0,
                  0,
                  measures,
                  List.of(),
                  ChainSummary.NONE,
                  new TreeMap<>())),
          new long[LatencyBuckets.BOUNDED + 1],
          Arrays.stream(reads).sum());
    }

    @Override
    public List<SegmentSnapshot> segments() {
      return configurations.all().stream()
          .map(each -> {
            boolean leads = each.primary().equals(NODES.get(index));
            return new SegmentSnapshot(
                each,
                true,
                true,
                true,
                leads,
                leads,
                false,
                false,
                1,
                0,
                100,
                NODES.stream().filter(id -> leads && !id.equals(each.primary())).toList(),
                List.of(),
                null);
          })
          .toList();
    }

    @Override
    public void publish(NodeReport report, Now now) {
      statuses.put(
          NODES.get(index),
          new NodeStatus(NODES.get(index), new Stamp(1, now.wallMillis()), report));
    }

    @Override
    public void setTargets(SortedMap<Integer, TargetConfiguration> wanted) {
      targets.putAll(wanted);
    }

    @Override
    public List<Member> members() {
      return NODES.stream()
          .map(id -> new Member(id, 1, new PeerAddress("localhost", 1), 2, 3, 4, ""))
          .toList();
    }

    @Override
    public List<NodeStatus> statuses() {
      return List.copyOf(statuses.values());
    }

    @Override
    public KnownConfigurations configurations() {
      return configurations;
    }
  }
}
