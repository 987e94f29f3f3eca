package io.starling.node.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.Severities;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One real controller that leads a segment of 200 bytes. The fourth node has no copy of it. */
class MaintenanceMonitorTest {
  private static final List<NodeId> NODES =
      IntStream.rangeClosed(1, 4).mapToObj(i -> new NodeId(i, i)).toList();
  private static final NodeId SELF = NODES.getFirst();
  private static final NodeId SPARE = NODES.getLast();
  private static final Configuration SEGMENT = new Configuration(0, 1, SELF, NODES.subList(0, 3));
  private static final Endpoints ENDPOINTS = new Endpoints("localhost", 1, 2, 3, 4, "");
  private static final Resources CAPACITY = new Resources(1, 1_000, 1e9, 1e9);

  @Test
  void drainsOnlyIfMemoryLastsUntilTheWindowEnds() {
    GrowthReport spare = new GrowthReport(growing(660, 100), Growth.NONE);
    assertEquals(NodeLifecycle.DRAINS, lifecycle(1, 0, spare));
    assertEquals(NodeLifecycle.STOPS, lifecycle(3, 0, spare));
    assertEquals(NodeLifecycle.STOPS, lifecycle(1, 50, spare));
  }

  @Test
  void drainsOnlyIfTheDiskLastsUntilTheWindowEnds() {
    GrowthReport spare = new GrowthReport(Growth.NONE, growing(450, 100));
    assertEquals(NodeLifecycle.DRAINS, lifecycle(1, 0, spare));
    assertEquals(NodeLifecycle.STOPS, lifecycle(3, 0, spare));
    assertEquals(NodeLifecycle.STOPS, lifecycle(1, 50, spare));
    assertEquals(
        NodeLifecycle.STOPS, lifecycle(1, 0, new GrowthReport(Growth.NONE, growing(700, 0))));
  }

  @Test
  void leavesWhileMovesArePaused() {
    FakeNode node = new FakeNode();
    node.controller.balancer().pause(true, node.millis);
    node.run(5);
    assertEquals(SELF, node.targets.get(0).placement().primary());
    node.announce(SELF, 1);
    node.run(5);
    assertEquals(NodeLifecycle.DRAINS, node.controller.placement().own());
    assertTrue(NODES.subList(1, 3).contains(node.targets.get(0).placement().primary()));
  }

  @Test
  void aPeerThatVanishesInItsOwnWindowIsNotAFailure() {
    double before = FailureModel.UNTAUGHT.risk(Severities.NONE);
    assertEquals(before, riskAfterTheSpareVanishes(SPARE));
    assertTrue(riskAfterTheSpareVanishes(NODES.get(1)) > before);
  }

  private static double riskAfterTheSpareVanishes(NodeId inMaintenance) {
    FakeNode node = new FakeNode();
    node.announce(inMaintenance, 1);
    node.run(120);
    node.statuses.remove(SPARE);
    node.run(1_200);
    return node.learned.risk(Severities.NONE);
  }

  private static NodeLifecycle lifecycle(int hours, float copyBytesPerHour, GrowthReport spare) {
    FakeNode node = new FakeNode();
    node.report(SELF, new GrowthReport(growing(200, copyBytesPerHour), Growth.NONE));
    node.report(SPARE, spare);
    node.announce(SELF, hours);
    node.run(1);
    return node.controller.placement().own();
  }

  private static Growth growing(long bytes, float perHour) {
    List<Float> expected =
        Growth.HORIZONS_SECONDS.stream().map(at -> perHour * at / 3_600).toList();
    return new Growth(bytes, 1_000, expected, Collections.nCopies(expected.size(), 0f));
  }

  private static final class FakeNode extends HealthyNode implements Announcements {
    final KnownConfigurations configurations = new KnownConfigurations(1, () -> 0);
    final Map<NodeId, NodeStatus> statuses = new TreeMap<>();
    final Map<Integer, TargetConfiguration> targets = new TreeMap<>();
    final List<MaintenanceWindow> windows = new ArrayList<>();
    final Map<Long, NodeId> offers = new TreeMap<>();
    final Controller controller;
    FailureModel learned = FailureModel.UNTAUGHT;
    long millis = 20_000 * 86_400_000L;

    FakeNode() {
      configurations.learned(SEGMENT);
      NODES.forEach(node -> report(node, GrowthReport.NONE));
      controller =
          new Controller(
              new ControllerSettings(
                  SELF,
                  ENDPOINTS,
                  SpreadSettings.of(3),
                  Duration.ofSeconds(60),
                  Duration.ZERO,
                  Policy.of(Strategy.BALANCED),
                  new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15)),
                  MigrationSettings.DEFAULT,
                  1000,
                  true),
              learned,
              0,
              this,
              this);
      controller.adopted(SEGMENT, new Now(millis * 1_000_000, millis));
    }

    void report(NodeId node, GrowthReport growth) {
      Resources used = new Resources(0, (double) growth.memory().usedBytes(), 0, 0);
      NodeReport report =
          new NodeReport(
              ENDPOINTS,
              Utilisation.IDLE,
              0,
              new Holdings(0, 0, 0, 0, 0, 0),
              NodeLifecycle.STAYS,
              new LoadReport(CAPACITY, used, used, 0, 0).withGrowth(growth),
              Reserve.NONE,
              MovesReport.NONE,
              HealthReport.SOUND,
              List.of());
      statuses.put(node, new NodeStatus(node, new Stamp(1, millis), report));
    }

    void announce(NodeId node, int hours) {
      windows.add(new MaintenanceWindow("kernel", node, millis, millis + hours * 3_600_000L));
    }

    void run(int seconds) {
      for (int i = 0; i < seconds; i++) {
        millis += 1_000;
        Now now = new Now(millis * 1_000_000, millis);
        controller.tick(now);
        new TreeMap<>(offers)
            .forEach(
                (number, to) -> controller.receive(to, new MigrationMessage.Granted(number), now));
        offers.clear();
      }
    }

    @Override
    public List<KnownEvent> of(int segment) {
      return List.of();
    }

    @Override
    public List<MaintenanceWindow> maintenance(long fromMillis, long untilMillis) {
      return windows;
    }

    @Override
    public Announcements announcements() {
      return this;
    }

    @Override
    public LoadSample sampleLoad(Now now) {
      return new LoadSample(
          CAPACITY,
          new MachineReading(now.monotonicNanos(), 0, 0, 0, 0),
          List.of(
              new LoopMeasure(
                  now.monotonicNanos(),
                  now.wallMillis(),
                  0,
                  0,
                  0,
                  List.of(),
                  List.of(),
                  ChainSummary.NONE,
                  new TreeMap<>())),
          new long[LatencyBuckets.BOUNDED + 1],
          0);
    }

    @Override
    public List<SegmentSnapshot> segments() {
      return List.of(
          new SegmentSnapshot(
              SEGMENT,
              true,
              true,
              true,
              true,
              true,
              false,
              false,
              1,
              0,
              200,
              NODES.subList(1, 3),
              List.of(),
              null));
    }

    @Override
    public void setTargets(SortedMap<Integer, TargetConfiguration> wanted) {
      targets.putAll(wanted);
    }

    @Override
    public List<Member> members() {
      return statuses.keySet().stream()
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

    @Override
    public MemoryLimit memoryLimit() {
      return new MemoryLimit(1_000, EvictionPolicy.NOEVICTION);
    }

    @Override
    public void send(NodeId to, MigrationMessage message) {
      if (message instanceof MigrationMessage.Offer offer) {
        offers.put(offer.number(), to);
      }
    }

    @Override
    public void save(FailureModel model) {
      learned = model;
    }
  }
}
