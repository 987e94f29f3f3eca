package io.starling.node.control.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules in virtual time, with event loops of one core. */
class PartitionerTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final double SECONDS_PER_COMMAND = 1e-5;

  private final Random random = new Random(1);
  private final List<String> rejections = new ArrayList<>();
  private Partitioner partitioner = partitioner(true);
  private SegmentLayout layout = new SegmentLayout(4);
  private List<SplitRule.Measured> primaries = List.of(segment(0, 0.1));
  private FoundKeys sizes = FoundKeys.newBuilder().setUsualBytes(1 << 20).build();
  private Supplier<String> commandKey = () -> "other:" + random.nextInt();
  private int commandWeight = 1;
  private int emptyFromSlot = HashSlot.COUNT;
  private boolean paused;
  private long nowMillis = 20_000 * DAY;

  private Partitioner partitioner(boolean automatic) {
    return new Partitioner(
        new PartitionSettings(automatic, automatic, 0.5, 1L << 30, Duration.ofMinutes(10)),
        new FakeNode());
  }

  private static SplitRule.Measured segment(int number, double cores) {
    return new SplitRule.Measured(number, 1 << 20, cores, cores, 0);
  }

  /** Each second has 20 such transactions. */
  private void pass(int seconds, Supplier<String> transaction) {
    for (int i = 0; i < seconds; i++) {
      nowMillis += 1_000;
      List<byte[]> keys =
          Stream.generate(commandKey).limit(20).map(key -> key.getBytes(UTF_8)).toList();
      partitioner.observe(
          layout,
          List.of(new Reservoir.Sample<>(keys, commandWeight)),
          List.of(
              new Reservoir.Sample<>(
                  Stream.generate(transaction).limit(20).map(PartitionerTest::keys).toList(), 1)));
      partitioner.decide(layout, paused, nowMillis * 1_000_000);
    }
  }

  private static List<Key> keys(String names) {
    return Stream.of(names.split(" ")).map(name -> Key.of(name.getBytes(UTF_8))).toList();
  }

  private String job() {
    return "app:mail:wait app:mail:" + random.nextInt();
  }

  private List<String> groups() {
    return layout.state().getGroupsList().stream()
        .map(group -> group.getPrefix().toStringUtf8())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "bull:a:id bull:a:17, bull:a:",
    "unacked unacked_index, unacked",
    "user:1 user:12, user:",
    "queues queue:default, ''",
    "{a}:x {b}:x, ''"
  })
  void aPrefixEndsAtADelimiter(String names, String prefix) {
    assertEquals(prefix, GroupLearner.commonPrefix(keys(names)).toStringUtf8());
  }

  @Test
  void groupsAQueueThatKeepsCrossingSegments() {
    pass(5, this::job);
    assertEquals(List.of(), groups());
    pass(5, this::job);
    assertEquals(List.of("app:mail:"), groups());
  }

  @Test
  void neverGroupsRandomPairs() {
    pass(600, () -> "user:" + random.nextInt(20) + " user:" + random.nextInt(20));
    assertEquals(List.of(), groups());
  }

  @Test
  void groupsAQueueWithoutTheRandomPairsBesideIt() {
    pass(
        60,
        () ->
            random.nextInt(5) > 0
                ? job()
                : "app:user:" + random.nextInt() + " app:order:" + random.nextInt());
    assertEquals(List.of("app:mail:"), groups());
  }

  @Test
  void groupsNoPrefixWithAnImmovableSlot() {
    sizes = FoundKeys.newBuilder().setOversized(true).setImmovable(true).build();
    pass(60, this::job);
    assertEquals(List.of(), groups());
  }

  @ParameterizedTest
  @CsvSource({"1000000, 2000, true", "1000000, 1, false", "5, 2000, false"})
  void removesALearnedGroupThatIsTooLargeUnlessItHasABusyKey(
      int keysInUse, long mebibytes, boolean removed) {
    partitioner =
        new Partitioner(
            new PartitionSettings(true, false, 0.5, 1L << 30, Duration.ofMinutes(10)),
            new FakeNode());
    pass(10, this::job);
    Layout.Builder formed = layout.state().toBuilder();
    formed.getGroupsBuilder(0).setEndSlot(HashSlot.COUNT);
    layout = new SegmentLayout(formed.build());
    commandKey = () -> "app:mail:" + random.nextInt(keysInUse);
    primaries = List.of(new SplitRule.Measured(formed.getGroups(0).getHome(), 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(mebibytes << 20).build();
    pass(60, () -> "");
    assertEquals(removed, layout.state().getGroups(0).getRemoving());
  }

  @Test
  void groupsNoPrefixThatIsTooLarge() {
    sizes = FoundKeys.newBuilder().setUsualBytes(300 << 20).build();
    pass(60, this::job);
    assertEquals(List.of(), groups());
    assertEquals(1, rejections.size());
    assertTrue(rejections.getFirst().contains("split-size"));
  }

  @Test
  void groupsNoPrefixThatIsTooBusy() {
    commandKey = () -> "app:mail:" + random.nextInt();
    commandWeight = 100;
    pass(60, this::job);
    assertEquals(List.of(), groups());
    assertTrue(rejections.getFirst().contains("split-load"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changesNothingWhilePausedOrSwitchedOff(boolean onlyPaused) {
    paused = onlyPaused;
    partitioner = partitioner(onlyPaused);
    primaries = List.of(segment(0, 0.9));
    pass(120, this::job);
    assertEquals(0, layout.version());
  }

  @Test
  void evenLoadBelowTheLimitsChangesNothing() {
    primaries = IntStream.range(0, 4).mapToObj(number -> segment(number, 0.45)).toList();
    pass(1_200, () -> "");
    assertEquals(0, layout.version());
  }

  @Test
  void splitsAHotSegmentNearItsMedianOnceThatHasLasted() {
    primaries = List.of(segment(0, 0.9));
    pass(25, () -> "");
    assertEquals(0, layout.version());
    pass(15, () -> "");
    assertEquals(0, layout.state().getMoves(0).getSource());
    assertEquals(0.5, layout.state().getMoves(0).getLoadShare(), 0.05);
  }

  @Test
  void leavesASegmentAloneForAnHourAfterACancellation() {
    layout =
        new LayoutOrders(new LayoutOrders(layout, 0, "").merge(0, 1).next(), nowMillis, "")
            .cancel(0)
            .next();
    primaries = List.of(segment(0, 0.9));
    pass(3_590, () -> "");
    assertEquals(0, layout.state().getMovesCount());
    pass(20, () -> "");
    assertEquals(1, layout.state().getMovesCount());
  }

  @Test
  void doesNotSplitForOneHotKey() {
    commandKey = () -> "hot";
    primaries = List.of(segment(layout.segmentOfKey("hot".getBytes(UTF_8)), 0.9));
    pass(120, () -> "");
    assertEquals(0, layout.version());
    assertTrue(partitioner.verdicts().getFirst().reason().contains("one slot"));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "900, 1"})
  void splitsALargeSegmentOnlyIfMuchOfItCanLeave(long movableMebibytes, int splits) {
    primaries = List.of(new SplitRule.Measured(0, 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(movableMebibytes << 20).build();
    pass(60, () -> "");
    assertEquals(splits, layout.state().getMovesCount());
  }

  @Test
  void splitsOffTheLowerHalfIfTheUpperIsEmpty() {
    primaries = List.of(new SplitRule.Measured(0, 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(900 << 20).build();
    emptyFromSlot = 2_048;
    pass(60, () -> "");
    assertEquals(2_048, layout.state().getMoves(0).getEndSlot());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void mergesOnceBothHalvesHaveStayedColdIfAllSlotsCanMove(boolean movable) {
    sizes = sizes.toBuilder().setOversizedBytes(movable ? 0 : 64 << 20).build();
    layout =
        new SegmentLayout(
            Layout.newBuilder()
                .setFoundingSegments(1)
                .setVersion(1)
                .addAllGenerations(List.of(1, 1))
                .addAllRangeEnds(List.of(100, HashSlot.COUNT))
                .addAllRangeSegments(List.of(0, 1))
                .build());
    primaries = List.of(segment(0, 0.2), segment(1, 0.01));
    pass(700, () -> "");
    primaries = List.of(segment(0, 0.01), segment(1, 0.01));
    pass(590, () -> "");
    assertEquals(0, layout.state().getMovesCount());
    pass(40, () -> "");
    assertEquals(
        movable ? List.of("merge segment 1 into 0") : List.of(),
        LayoutTask.all(layout).stream().map(LayoutTask::title).toList());
  }

  /**
   * The real forecaster has seen five days with a peak from 21:00 to 22:00, on slots 1000 to 1199.
   */
  @Test
  void splitsADailyHotRangeBeforeItsPeakAndDividesItsHistory() {
    Supplier<String> usual = commandKey;
    List<String> hot =
        IntStream.range(0, 50_000)
            .mapToObj(i -> "k" + i)
            .filter(key -> HashSlot.of(key.getBytes(UTF_8)) / 200 == 5)
            .toList();
    commandKey = () -> hot.get(random.nextInt(hot.size()));
    commandWeight = 250;
    pass(600, () -> "");
    commandKey = usual;
    commandWeight = 25;
    long peak = 20_001 * DAY + 21 * HOUR;
    nowMillis = peak - 90 * MINUTE;
    LoadHistoryStore histories = new LoadHistoryStore();
    LoadHistory<SegmentQuantity> past = LoadHistory.ofSegment();
    for (long at = nowMillis - 5 * DAY; at < nowMillis; at += MINUTE) {
      past.add(minuteAt(at), at + MINUTE);
    }
    histories.merge(new HistoryPart(0, HistoryCodec.encode(past, 0)), nowMillis);
    NodeForecaster forecaster =
        new NodeForecaster(
            histories,
            new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15)),
            new SegmentRisks(),
            segment -> List.of());

    while (layout.version() == 0 && nowMillis < peak) {
      forecaster.run(nowMillis, TreeSet::new);
      primaries =
          List.of(
              new SplitRule.Measured(
                  0,
                  1 << 20,
                  0.08,
                  0.08,
                  SECONDS_PER_COMMAND * forecaster.peakCommands(0, 8_000, nowMillis)));
      histories.ofSegment(0).add(minuteAt(nowMillis), nowMillis + MINUTE);
      pass(60, () -> "");
    }

    SlotMove move = layout.state().getMoves(0);
    assertTrue(
        peak - nowMillis > 10 * MINUTE && peak - nowMillis < 80 * MINUTE,
        (peak - nowMillis) / MINUTE + " minutes ahead");
    assertEquals(1_100, move.getFirstSlot() == 0 ? move.getEndSlot() : move.getFirstSlot(), 40);
    histories.transfer(0, 4, 0.25, nowMillis);
    long yesterday = Resolution.HOUR.cellAt(peak - DAY);
    assertEquals(
        60_000,
        histories.ofSegment(0).perSecond(Resolution.HOUR, SegmentQuantity.READS, yesterday),
        1_500);
    assertEquals(
        20_000,
        histories.ofSegment(4).perSecond(Resolution.HOUR, SegmentQuantity.READS, yesterday),
        500);
  }

  private Sample<SegmentQuantity> minuteAt(long millis) {
    double perSecond = (millis % DAY / HOUR == 21 ? 80_000 : 8_000) * random.nextDouble(0.95, 1.05);
    return new Sample<SegmentQuantity>().of(60).with(SegmentQuantity.READS, 60 * perSecond);
  }

  private final class FakeNode implements Partitioner.Node {
    @Override
    public List<SplitRule.Measured> primaries() {
      return primaries;
    }

    @Override
    public SplitRule.Room room() {
      return new SplitRule.Room(1, 4, Policy.of(Strategy.BALANCED));
    }

    @Override
    public long wallMillis() {
      return nowMillis;
    }

    @Override
    public double secondsPerCommand() {
      return SECONDS_PER_COMMAND;
    }

    @Override
    public List<NodeId> membersLike(int segment) {
      return List.of(new NodeId(1, 1));
    }

    @Override
    public void measure(
        SegmentLayout.Range slots, ByteString prefix, Consumer<Optional<FoundKeys>> result) {
      result.accept(
          Optional.of(slots.first() < emptyFromSlot ? sizes : FoundKeys.getDefaultInstance()));
    }

    @Override
    public void findCold(Consumer<List<Integer>> result) {
      result.accept(partitioner.cold());
    }

    @Override
    public void order(String reason, Function<LayoutOrders, LayoutChange> change) {
      layout = change.apply(new LayoutOrders(layout, nowMillis, reason)).next();
    }

    @Override
    public void rejected(int segment, String what, String reason) {
      rejections.add(reason);
    }
  }
}
