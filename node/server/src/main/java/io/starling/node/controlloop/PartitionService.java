package io.starling.node.controlloop;

import com.google.protobuf.ByteString;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.Controller;
import io.starling.node.control.balance.Reason;
import io.starling.node.control.partition.GroupRoom;
import io.starling.node.control.partition.PartitionSettings;
import io.starling.node.control.partition.Partitioner;
import io.starling.node.control.partition.SplitRule;
import io.starling.node.load.SegmentLoad;
import io.starling.node.replication.protocol.Now;
import io.starling.node.shard.Shard;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Drives the {@link Partitioner} on the control thread, and has load histories follow their keys.
 */
public final class PartitionService {
  private static final int CHECK_SECONDS = 5;
  private static final int CHECKS_PER_FORECAST = 12;
  private static final double NEGLIGIBLE_CORES = 0.02;

  private final LayoutNode node;
  private final Controller controller;
  private final LayoutService layouts;
  private final Executor thread;
  private final Partitioner partitioner;
  private final long startedMillis;
  private final List<Reservoir.Sample<byte[]>> commands = new ArrayList<>();
  private final List<Reservoir.Sample<List<Key>>> crossings = new ArrayList<>();
  private volatile Supplier<CompletableFuture<List<Integer>>> coldSegments =
      () -> CompletableFuture.completedFuture(List.of());
  private int followedVersion;
  private long seconds;

  public PartitionService(
      LayoutNode node, PartitionSettings settings, Controller controller, Executor thread) {
    this.startedMillis = node.wallMillis();
    this.node = node;
    this.controller = controller;
    this.thread = thread;
    this.layouts =
        new LayoutService(
            node, controller.balancer().log(), member -> controller.placement().leaveOf(member));
    this.partitioner = new Partitioner(settings, new LiveNode());
  }

  public LayoutService layouts() {
    return layouts;
  }

  public Partitioner partitioner() {
    return partitioner;
  }

  /** Sets how to ask all nodes for their cold segments. */
  public void findColdWith(Supplier<CompletableFuture<List<Integer>>> call) {
    coldSegments = call;
  }

  /** To be called once a second. */
  public void run(Now now) {
    SegmentLayout layout = layouts.layout();
    if (layout.segmentCount() > SegmentLayout.ELASTIC_SEGMENTS_MAX) {
      return;
    }
    boolean checks = seconds++ % CHECK_SECONDS == 0;
    // An idle node's event loops are left asleep.
    boolean active = checks || !controller.isIdle(now) || !LayoutTask.all(layout).isEmpty();
    if (active) {
      node.inEachLoop((shard, driver) -> sample(shard, driver, checks));
    }
    partitioner.observe(layout, commands, crossings);
    commands.clear();
    crossings.clear();
    if (layouts.isElastic()) {
      if (active) {
        layouts.poll();
      }
      followHistories(layout, now.wallMillis());
      partitioner.decide(
          layout,
          controller.balancer().isPaused() || controller.placement().own().isLeaving(),
          now.monotonicNanos());
    }
  }

  private void sample(Shard shard, TransactionDriver driver, boolean checks) {
    Reservoir.Sample<byte[]> keys = shard.hotKeys().commandKeys().take();
    Reservoir.Sample<List<Key>> transactions = driver.crossings().take();
    thread.execute(() -> {
      commands.add(keys);
      crossings.add(transactions);
    });
    if (checks) {
      layouts.checkPrimaries(shard);
    }
  }

  /**
   * Every node that has the source's history divides it alike. A new segment starts on those nodes.
   */
  private void followHistories(SegmentLayout layout, long wallMillis) {
    for (LayoutEvent event : layout.state().getEventsList()) {
      if (event.getVersion() > followedVersion
          && event.getLoadShare() > 0
          && event.getAtMillis() > startedMillis) {
        controller
            .load()
            .history()
            .transfer(event.getSegments(0), event.getSegments(1), event.getLoadShare(), wallMillis);
      }
    }
    followedVersion = layout.version();
  }

  private final class LiveNode implements Partitioner.Node {
    private final double[] forecasts = new double[SegmentLayout.ELASTIC_SEGMENTS_MAX];

    @Override
    public List<SplitRule.Measured> primaries() {
      long wallMillis = node.wallMillis();
      int inUse = layouts.layout().segmentCount();
      return controller.load().load().segments().stream()
          .filter(each -> each.primary() && each.segment() < inUse)
          .map(each -> SplitRule.Measured.of(each, forecastCores(each, wallMillis)))
          .toList();
    }

    /** Most segments are far below the limit, and need not be forecast at every check. */
    private double forecastCores(SegmentLoad load, long wallMillis) {
      int segment = load.segment();
      if (forecasts[segment] > NEGLIGIBLE_CORES
          || (seconds / CHECK_SECONDS + segment) % CHECKS_PER_FORECAST == 0) {
        forecasts[segment] = controller.load().forecastCores(load, wallMillis);
      }
      return forecasts[segment];
    }

    @Override
    public SplitRule.Room room() {
      double fastest =
          LoopLoad.capacityCores(controller.load().load().capacity().cpu(), node.loopCount());
      int loops = 0;
      for (NodeStatus status : controller.input().statuses()) {
        int own = Math.max(1, status.report().load().loops().size());
        fastest =
            Math.max(fastest, LoopLoad.capacityCores(status.report().load().capacity().cpu(), own));
        loops += own;
      }
      return new SplitRule.Room(fastest, loops, controller.balancer().policy());
    }

    @Override
    public GroupRoom groupRoom() {
      double segments = node.configurations().segmentCount();
      return new GroupRoom(
          controller.input().statuses().stream()
              .map(status ->
                  new GroupRoom.NodeMemory(
                      status.nodeId(),
                      status.report().load().used().memory(),
                      status.report().load().capacity().memory(),
                      node.configurations().copiesOf(status.nodeId()) / segments))
              .toList());
    }

    @Override
    public List<NodeId> membersOf(int segment) {
      return node.configurations().members().getOrDefault(segment, List.of());
    }

    @Override
    public long wallMillis() {
      return node.wallMillis();
    }

    @Override
    public double secondsPerCommand() {
      return controller.load().unitSeconds();
    }

    @Override
    public List<NodeId> membersLike(int segment) {
      return layouts.membersLike(segment);
    }

    @Override
    public void measure(
        SegmentLayout.Range slots, ByteString prefix, Consumer<Optional<FoundKeys>> result) {
      layouts.measure(slots, prefix, found -> thread.execute(() -> result.accept(found)));
    }

    @Override
    public void findCold(Consumer<List<Integer>> result) {
      var _ = coldSegments.get().thenAcceptAsync(result, thread);
    }

    /** One that is refused comes up again while its reason lasts. */
    @Override
    public void order(String reason, Function<LayoutOrders, LayoutChange> change) {
      var _ = layouts.order(reason, orders -> change.apply(orders.automatically()));
    }

    @Override
    public void rejected(int segment, String what, String reason) {
      controller
          .balancer()
          .log()
          .decided(segment, what, new Reason(Reason.Kind.LAYOUT, reason), node.wallMillis());
    }
  }
}
