package io.starling.node.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.LoadTracker;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.load.SegmentMeasure;
import io.starling.node.load.SegmentUse;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Four nodes measure one segment, exchange its history and forecast it. */
class ReadReportsTest {
  private static final long NOON = 500_000L * 3_600_000;
  private static final NodeId A = new NodeId(0, 1);
  private static final NodeId B = new NodeId(0, 2);
  private static final NodeId C = new NodeId(0, 3);
  private static final NodeId D = new NodeId(0, 4);
  private static final List<NodeId> MEMBERS = List.of(A, B, C);
  private static final long KEY_BYTES = 10;
  private static final long REPLY_BYTES = 100;
  private static final long WRITE_BYTES = 5_000;

  private final TreeMap<NodeId, Node> nodes = new TreeMap<>();
  private final List<HistoryMessage> sent = new ArrayList<>();
  private long second;

  private final class Node {
    final NodeId id;
    final LoadHistoryStore book = new LoadHistoryStore();
    final NodeForecaster forecaster =
        new NodeForecaster(
            book,
            new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(1)),
            new SegmentRisks(),
            segment -> List.of());
    final LoadTracker tracker = new LoadTracker(book, forecaster);
    final HistoryExchange exchange;
    Configuration known = new Configuration(0, 1, A, MEMBERS, FeatureLevel.RESTORABLE);
    DemandCount count = DemandCount.ZERO;

    Node(NodeId id) {
      this.id = id;
      this.exchange =
          new HistoryExchange(
              id,
              book,
              (to, message) -> {
                sent.add(message);
                node(to).exchange.receive(id, message, now());
              });
    }

    void serve(long reads, long writes) {
      boolean leads = known.primary().equals(id);
      long written = writes * WRITE_BYTES;
      count =
          new DemandCount(
              count.reads() + reads,
              count.writes() + (leads ? writes : 0),
              count.appends() + (leads ? 0 : writes),
              0,
              count.bytesIn() + reads * KEY_BYTES + written,
              count.bytesOut() + reads * REPLY_BYTES + (leads ? 2 * written : 0),
              count.bytesWritten() + written);
      long nanos = second * 1_000_000_000;
      long worked = 10_000 * (count.reads() + count.writes() + count.appends());
      SegmentMeasure measure = new SegmentMeasure(0, leads, 1, 1, 0, 0, KeyShares.NONE, count);
      tracker.measure(
          new Resources(1, 1, 1, 1),
          new MachineReading(nanos, worked, 0, 0, 0),
          List.of(
              new LoopMeasure(
                  nanos,
                  now(),
                  worked,
                  0,
                  0,
                  List.of(measure),
                  List.of(),
                  ChainSummary.NONE,
                  new TreeMap<>())),
          new long[LatencyBuckets.BOUNDED + 1]);
      forecaster.run(now(), () -> new TreeSet<>(leads ? List.of(0) : List.of()));
      tracker.project();
      exchange.tick(List.of(known), now());
    }

    /** Its part of so many typical commands a second. */
    SegmentUse forecast(double commands) {
      return tracker.price(0, forecaster.typicalCommand(0).times(commands));
    }
  }

  ReadReportsTest() {
    for (NodeId id : List.of(A, B, C, D)) {
      nodes.put(id, new Node(id));
    }
  }

  private Node node(NodeId id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  private long now() {
    return NOON + 1_000 * second;
  }

  /** The reads of a second are those of A, B, C and D. */
  private void run(int seconds, long writes, long... reads) {
    for (int i = 0; i < seconds; i++) {
      second++;
      int index = 0;
      for (Node node : nodes.values()) {
        node.serve(reads[index++], writes);
      }
    }
  }

  private void idle(int seconds) {
    run(seconds, 0, 0, 0, 0, 0);
  }

  private void configure(Configuration next) {
    nodes.values().forEach(node -> node.known = next);
  }

  private static Configuration ledBy(NodeId primary) {
    return new Configuration(0, 2, primary, MEMBERS, FeatureLevel.RESTORABLE);
  }

  private double recorded(NodeId node, SegmentQuantity quantity) {
    LoadHistory<SegmentQuantity> history = node(node).book.ofSegment(0);
    return history == null
        ? 0
        : history.amount(Resolution.HOUR, quantity, Resolution.HOUR.cellAt(NOON));
  }

  @Test
  void everyMemberLearnsOfEachReadOnceWhoeverAnsweredIt() {
    idle(1);
    run(4, 2, 1, 16, 8, 7);
    idle(900);
    for (NodeId member : MEMBERS) {
      assertEquals(128, recorded(member, SegmentQuantity.READS), 0.5);
      assertEquals(8, recorded(member, SegmentQuantity.WRITES), 0.1);
    }
    assertEquals(
        (double) (128 * KEY_BYTES + 8 * WRITE_BYTES), recorded(A, SegmentQuantity.BYTES_IN), 100);
    assertEquals(
        (double) (128 * REPLY_BYTES + 16 * WRITE_BYTES),
        recorded(A, SegmentQuantity.BYTES_OUT),
        200);
  }

  @Test
  void aHistoryBeginsWithReadsThatOnlyABackupHasSeen() {
    idle(1);
    run(10, 0, 0, 1_000, 0, 0);
    idle(2);
    assertEquals(10_000, recorded(A, SegmentQuantity.READS), 0.1);
    assertEquals(0.1, recorded(A, SegmentQuantity.PROCESSOR_SECONDS), 0.01);
  }

  @Test
  void aFormerPrimaryPassesOnWhatItIsStillSent() {
    idle(1);
    configure(ledBy(B));
    node(C).known = new Configuration(0, 1, A, MEMBERS, FeatureLevel.RESTORABLE);
    idle(1);
    run(4, 0, 0, 0, 32, 0);
    configure(ledBy(B));
    idle(900);
    for (NodeId member : MEMBERS) {
      assertEquals(128, recorded(member, SegmentQuantity.READS), 0.5);
    }
  }

  @Test
  void eachMemberIsForecastWhatItServes() {
    run(900, 20, 200, 1_500, 300, 0);
    for (NodeId member : MEMBERS) {
      SegmentUse measured = node(member).tracker.load().segments().getFirst().ofMinute();
      SegmentUse forecast = node(member).forecast(2_020);
      assertEquals(1, forecast.demand().reads() / measured.demand().reads(), 0.02);
      assertEquals(1, forecast.here().cpu() / measured.here().cpu(), 0.02);
      assertEquals(1, forecast.here().network() / measured.here().network(), 0.02);
    }
  }

  @Test
  void theSplitOutlastsAQuietHourAndFollowsANewLoadWithinMinutes() {
    run(300, 0, 0, 1_000, 0, 0);
    run(3_600, 0, 1, 0, 0, 0);
    assertEquals(1, node(B).book.readSplit(0).asBackup(), 0.1);
    run(180, 0, 1_000, 0, 0, 0);
    assertEquals(0, node(B).book.readSplit(0).asBackup(), 0.1);
    assertEquals(1, node(A).book.readSplit(0).asPrimary(), 0.1);
  }

  @Test
  void readsThatGoToThePrimaryFollowItsRole() {
    run(300, 0, 600, 200, 200, 0);
    configure(ledBy(B));
    for (int i = 0; i < 2; i++) {
      idle(1);
      assertEquals(200, node(A).forecast(1_000).demand().reads(), 10);
      assertEquals(600, node(B).forecast(1_000).demand().reads(), 10);
      assertEquals(200, node(C).forecast(1_000).demand().reads(), 10);
    }
  }

  @Test
  void belowLevelFiveTheHistoryAndTheMessagesAreThoseOfTheLastRelease() {
    configure(new Configuration(0, 1, A, MEMBERS, FeatureLevel.RESILIENT));
    idle(1);
    run(300, 0, 100, 900, 0, 0);
    assertFalse(sent.stream().anyMatch(HistoryMessage.ReadsAnswered.class::isInstance));
    assertEquals(30_000, recorded(A, SegmentQuantity.READS), 1);
    assertEquals(100, node(A).forecast(100).demand().reads(), 1);
    assertEquals(0, node(B).forecast(100).demand().reads());
  }

  @Test
  void anIdleSegmentCausesNoReports() {
    run(10, 0, 5, 5, 5, 0);
    idle(2);
    sent.clear();
    idle(60);
    assertFalse(sent.stream().anyMatch(HistoryMessage.ReadsAnswered.class::isInstance));
  }
}
