package io.starling.node.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Resources;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.HotSegments.Hot;
import io.starling.node.load.MachineReading;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControllerTest {
  private static final NodeId SELF = new NodeId(1, 1);
  private static final NodeId PEER = new NodeId(2, 2);
  private static final Configuration ALONE = new Configuration(0, 1, SELF, List.of(SELF));

  private final FakeNode node = new FakeNode();
  private final Controller controller =
      new Controller(
          new ControllerSettings(
              SELF,
              new Endpoints("localhost", 1, 2, 3, 4, ""),
              SpreadSettings.of(1),
              Duration.ofSeconds(60),
              Duration.ZERO,
              Policy.of(Strategy.BALANCED),
              new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(1)),
              MigrationSettings.DEFAULT,
              1000,
              true),
          FailureModel.UNTAUGHT,
          0,
          node,
          node);

  private List<String> tickAt(long millis) {
    node.calls.clear();
    controller.tick(new Now(millis * 1_000_000, millis));
    return node.calls;
  }

  @Test
  void measuresOnceASecondAndDoesNothingBetweenIfNothingChanged() {
    List<String> full = List.of("load", "health", "publish", "balance", "migrate");
    assertEquals(full, tickAt(0));
    assertEquals(List.of(), tickAt(999));
    assertEquals(full, tickAt(1000));
  }

  @Test
  void publishesTheMeasurementAndForecastOfTheSameTick() {
    tickAt(0);
    assertFalse(node.published.load().ahead().isEmpty());
    node.commands = 500;
    tickAt(2000);
    assertEquals(250, node.published.operationsPerSecond());
  }

  @Test
  void aDrainingNodeOffersItsCopyToThePeer() {
    node.configurations.learned(ALONE);
    controller.adopted(ALONE, new Now(0, 0));
    tickAt(0);
    tickAt(2000);
    assertEquals(List.of(), node.offeredTo);

    controller.placement().leave(NodeLifecycle.DRAINS);
    tickAt(2250);

    assertEquals(List.of(PEER), node.offeredTo);
    assertEquals(MoveKind.DRAIN, controller.decided(0).orElseThrow().kind());
  }

  private static final class FakeNode extends HealthyNode {
    final List<String> calls = new ArrayList<>();
    final List<NodeId> offeredTo = new ArrayList<>();
    final KnownConfigurations configurations = new KnownConfigurations(1, () -> 0);
    NodeReport published;
    long commands;

    @Override
    public List<Member> members() {
      return Stream.of(SELF, PEER)
          .map(id -> new Member(id, 1, new PeerAddress("localhost", 1), 2, 3, 4, ""))
          .toList();
    }

    @Override
    public List<NodeStatus> statuses() {
      return List.of();
    }

    @Override
    public KnownConfigurations configurations() {
      return configurations;
    }

    @Override
    public List<SegmentSnapshot> segments() {
      return List.of(
          new SegmentSnapshot(
              ALONE, true, true, true, true, true, false, false, 1, 0, 100, List.of(), List.of(),
              null));
    }

    @Override
    public Announcements announcements() {
      return segment -> List.of();
    }

    @Override
    public LoadSample sampleLoad(Now now) {
      calls.add("load");
      return new LoadSample(
          new Resources(1, 1e9, 1e9, 1e9),
          new MachineReading(now.monotonicNanos(), 0, 0, 0, 0),
          List.of(),
          new long[LatencyBuckets.BOUNDED + 1],
          commands);
    }

    @Override
    public List<NodeHealth> sampleHealth(LoadMonitor load, Now now) {
      calls.add("health");
      return List.of(NodeHealth.UNKNOWN);
    }

    @Override
    public void publish(NodeReport report, Now now) {
      calls.add("publish");
      published = report;
    }

    @Override
    public void send(NodeId to, MigrationMessage message) {
      if (message instanceof MigrationMessage.Offer) {
        offeredTo.add(to);
      }
    }

    @Override
    public void setTargets(SortedMap<Integer, TargetConfiguration> targets) {
      calls.add("migrate");
    }

    @Override
    public void spreadReads(Hot segments) {
      calls.add("balance");
    }
  }
}
