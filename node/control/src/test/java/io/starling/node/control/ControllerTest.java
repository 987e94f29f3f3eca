package io.starling.node.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.events.RateSchedule;
import io.starling.node.load.DemandCount;
import io.starling.node.load.HotSegments.Hot;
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
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControllerTest {
  private static final NodeId SELF = new NodeId(1, 1);
  private static final NodeId PEER = new NodeId(2, 2);
  private static final Configuration ALONE = new Configuration(0, 1, SELF, List.of(SELF));
  private static final List<String> FULL_ROUND =
      List.of("load", "health", "publish", "balance", "migrate");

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

  private static Now at(long millis) {
    return new Now(millis * 1_000_000, millis);
  }

  private List<String> tickAt(long millis) {
    node.calls.clear();
    controller.tick(at(millis));
    return node.calls;
  }

  @Test
  void measuresOnceASecondAndDoesNothingBetweenIfNothingChanged() {
    assertEquals(FULL_ROUND, tickAt(0));
    assertEquals(List.of(), tickAt(999));
    assertEquals(FULL_ROUND, tickAt(1000));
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

  /** Returns the time of the last tick, after which three rounds plan nothing. */
  private long becomeIdle() {
    node.configurations.learned(ALONE);
    controller.adopted(ALONE, new Now(0, 0));
    tickAt(0);
    node.peerReport = node.published;
    for (long millis = 1000; millis < 30_000; millis += 1000) {
      if (tickAt(millis).contains("balance") && controller.isIdle(at(millis)) && millis > 15_000) {
        return millis;
      }
    }
    throw new AssertionError("the cluster did not become idle");
  }

  @Test
  void anIdleClusterMeasuresEverySecondButPublishesAndPlansLessOften() {
    long start = becomeIdle();
    assertEquals(List.of("load", "health"), tickAt(start + 1000));
    assertEquals(List.of("load", "health", "publish"), tickAt(start + 2000));
    assertEquals(List.of("load", "health"), tickAt(start + 3000));
    assertEquals(FULL_ROUND, tickAt(start + 4000));
  }

  @Test
  void theFirstCommandEndsIdlenessInTheRoundThatMeasuresIt() {
    long start = becomeIdle();
    node.reads = 1;
    assertEquals(FULL_ROUND, tickAt(start + 1000));
    assertEquals(FULL_ROUND, tickAt(start + 2000));
  }

  @Test
  void anAnnouncedRateEndsIdlenessAndIsForecastForASegmentWithoutLoad() {
    long start = becomeIdle();
    node.rates =
        new RateSchedule(
            List.of(new RateSchedule.Period(start + 600_000, start + 800_000, 50_000, 10_000)));
    tickAt(start + 1000);
    assertEquals(FULL_ROUND, tickAt(start + 2000));

    // A write counts as two reads, and each read as 8 microseconds.
    List<LoadOutlook.Estimate> estimates = node.published.load().outlook().estimates();
    assertEquals(0, estimates.get(1).cpu(), "in 5 minutes");
    assertEquals(0.57, estimates.get(2).cpu(), 0.01, "in 15 minutes");
    assertEquals(0, estimates.get(3).cpu(), "in 60 minutes");
    assertEquals(0.57, node.published.load().ahead().getFirst().cpu(), 0.01);
    // A backup's 0.1 cores, of which writes in large groups leave 43%.
    assertEquals(0.043, controller.balancer().outlook().of(0, true).mean(2, 0), 0.004);
  }

  @Test
  void theLoadOfAPeerEndsIdleness() {
    long start = becomeIdle();
    NodeReport idle = node.peerReport;
    node.peerReport =
        new NodeReport(
            idle.endpoints(),
            idle.utilisation(),
            100,
            idle.holdings(),
            idle.leave(),
            idle.load(),
            idle.reserve(),
            idle.moves(),
            idle.health(),
            idle.heaviest());
    assertEquals(FULL_ROUND, tickAt(start + 1000));
  }

  @Test
  void anIdleNodeStartsADrainWithTheNextTick() {
    long start = becomeIdle();
    controller.placement().leave(NodeLifecycle.DRAINS);
    tickAt(start + 250);
    assertEquals(List.of(PEER), node.offeredTo);
  }

  @Test
  void anIdleNodeStartsAnOrderedMoveWithTheNextTick() {
    long start = becomeIdle();
    controller.order(ALONE, new Placement<>(PEER, List.of(PEER)), at(start));
    tickAt(start + 250);
    assertEquals(List.of(PEER), node.offeredTo);
  }

  @Test
  void aNewConfigurationEndsIdleness() {
    long start = becomeIdle();
    node.configurations.learned(new Configuration(0, 2, SELF, List.of(SELF)));
    assertFalse(controller.isIdle(at(start + 250)));
  }

  private static final class FakeNode extends HealthyNode {
    final List<String> calls = new ArrayList<>();
    final List<NodeId> offeredTo = new ArrayList<>();
    final KnownConfigurations configurations = new KnownConfigurations(1, () -> 0);
    NodeReport published;
    NodeReport peerReport;
    long commands;
    long reads;
    RateSchedule rates = RateSchedule.NONE;

    @Override
    public List<Member> members() {
      return Stream.of(SELF, PEER)
          .map(id -> new Member(id, 1, new PeerAddress("localhost", 1), 2, 3, 4, ""))
          .toList();
    }

    @Override
    public List<NodeStatus> statuses() {
      return peerReport == null
          ? List.of()
          : List.of(
              new NodeStatus(SELF, Stamp.NONE, published),
              new NodeStatus(PEER, Stamp.NONE, peerReport));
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
      return new Announcements() {
        @Override
        public List<KnownEvent> of(int segment) {
          return List.of();
        }

        @Override
        public RateSchedule rates() {
          return rates;
        }

        @Override
        public RateSchedule rates(int segment) {
          return rates;
        }

        @Override
        public long edition() {
          return rates.periods().size();
        }
      };
    }

    @Override
    public LoadSample sampleLoad(Now now) {
      calls.add("load");
      SegmentMeasure segment =
          new SegmentMeasure(
              0, true, 1, 100, 0, 0, KeyShares.NONE, new DemandCount(reads, 0, 0, 0, 0, 0, 0));
      return new LoadSample(
          new Resources(1, 1e9, 1e9, 1e9),
          new MachineReading(now.monotonicNanos(), 0, 0, 0, 0),
          List.of(
              new LoopMeasure(
                  now.monotonicNanos(),
                  now.wallMillis(),
                  0,
                  0,
                  0,
                  List.of(segment),
                  List.of(),
                  ChainSummary.NONE,
                  new TreeMap<>())),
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
