package io.starling.node.control.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.partition.GroupRoom.NodeMemory;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A partitioner in virtual time, with event loops of one core. */
abstract class PartitionerFixture {
  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final double SECONDS_PER_COMMAND = 1e-5;

  final Random random = new Random(1);
  final List<String> rejections = new ArrayList<>();
  Partitioner partitioner = partitioner(true);
  SegmentLayout layout = new SegmentLayout(4);
  List<SplitRule.Measured> primaries = List.of(segment(0, 0.1));
  FoundKeys sizes = FoundKeys.newBuilder().setUsualBytes(1 << 20).build();
  final Map<String, FoundKeys> sizesByPrefix = new TreeMap<>();
  IntFunction<NodeMemory> memory = node -> new NodeMemory(nodeOf(node), 0, 1L << 40, 0.25);
  Supplier<String> commandKey = () -> "other:" + random.nextInt();
  int commandWeight = 1;
  int emptyFromSlot = HashSlot.COUNT;
  boolean paused;
  long nowMillis = 20_000 * DAY;

  Partitioner partitioner(boolean automatic) {
    return new Partitioner(
        new PartitionSettings(automatic, automatic, 0.5, 1L << 30, Duration.ofMinutes(10)),
        new FakeNode());
  }

  static SplitRule.Measured segment(int number, double cores) {
    return new SplitRule.Measured(number, 1 << 20, cores, cores, 0);
  }

  /** Each segment has a node of its own. */
  static NodeId nodeOf(int segment) {
    return new NodeId(1, segment);
  }

  /** Each second has 20 such transactions. */
  void pass(int seconds, Supplier<String> transaction) {
    for (int i = 0; i < seconds; i++) {
      nowMillis += 1_000;
      List<byte[]> keys =
          Stream.generate(commandKey).limit(20).map(key -> key.getBytes(UTF_8)).toList();
      partitioner.observe(
          layout,
          List.of(new Reservoir.Sample<>(keys, commandWeight)),
          List.of(
              new Reservoir.Sample<>(
                  Stream.generate(transaction).limit(20).map(PartitionerFixture::keys).toList(),
                  1)));
      partitioner.decide(layout, paused, nowMillis * 1_000_000);
    }
  }

  static List<Key> keys(String names) {
    return Stream.of(names.split(" ")).map(name -> Key.of(name.getBytes(UTF_8))).toList();
  }

  String job() {
    return "app:mail:wait app:mail:" + random.nextInt();
  }

  List<String> groups() {
    return layout.state().getGroupsList().stream()
        .map(group -> group.getPrefix().toStringUtf8())
        .toList();
  }

  final class FakeNode implements Partitioner.Node {
    @Override
    public List<SplitRule.Measured> primaries() {
      return primaries;
    }

    @Override
    public SplitRule.Room room() {
      return new SplitRule.Room(1, 4, Policy.of(Strategy.BALANCED));
    }

    @Override
    public GroupRoom groupRoom() {
      return new GroupRoom(IntStream.range(0, 4).mapToObj(memory).toList());
    }

    @Override
    public List<NodeId> membersOf(int segment) {
      return List.of(nodeOf(segment));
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
          Optional.of(
              slots.first() < emptyFromSlot
                  ? sizesByPrefix.getOrDefault(prefix.toStringUtf8(), sizes)
                  : FoundKeys.getDefaultInstance()));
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
