package io.starling.node.controlloop;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.Reason;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.replication.Replica;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.ForeignKeySweep;
import io.starling.node.transfer.LayoutAgent;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutSurvey;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the node's {@link LayoutAgent} in its first event loop, and keeps the node's layout current.
 * Any thread.
 */
public final class LayoutService {
  private final LayoutNode node;
  private final DecisionLog decisions;
  private final Function<NodeId, NodeLifecycle> lifecycles;
  private final SegmentRouter router;
  private final KnownLayout known;
  private final LayoutAgent agent;
  private final LayoutSurvey survey;
  private final LongAdder keys = new LongAdder();
  private final LatencyBuckets transfers = new LatencyBuckets();
  private final AtomicBoolean polling = new AtomicBoolean();
  private final AtomicInteger openOrders = new AtomicInteger();
  private final Set<Integer> restoring = ConcurrentHashMap.newKeySet();
  private volatile SortedMap<String, String> obstacles = Collections.emptySortedMap();

  LayoutService(
      LayoutNode node, DecisionLog decisions, Function<NodeId, NodeLifecycle> lifecycles) {
    this.lifecycles = lifecycles;
    this.node = node;
    this.decisions = decisions;
    this.router = node.driver().router();
    this.known = node.driver().services().layouts();
    this.survey = new LayoutSurvey(router, known);
    this.agent =
        new LayoutAgent(
            node.driver(),
            new Host(),
            node.transferBytes(),
            new SplittableRandom(node.self().low()));
  }

  public SegmentLayout layout() {
    return known.get();
  }

  /** See {@link LayoutAgent#obstacles}. */
  public SortedMap<String, String> obstacles() {
    return obstacles;
  }

  public void register(NodeMetrics metrics) {
    metrics.gauge(
        "layout.version",
        "Version of the latest layout that this node knows.",
        () -> layout().version());
    metrics.gauge(
        "key.groups",
        "Key groups, including those being formed or removed.",
        () -> layout().state().getGroupsCount());
    metrics.gauge(
        "layout.tasks",
        "Groupings, splits and merges in progress.",
        () -> LayoutTask.all(layout()).size());
    metrics.gauge(
        "layout.progress",
        "Share of its slots that the least advanced of them has done; 1 if there is none.",
        () -> LayoutTask.all(layout()).stream().mapToDouble(LayoutTask::progress).min().orElse(1));
    metrics.total(
        "transferred.keys", "Keys that this node has transferred between segments.", keys::sum);
    metrics.times("transfer", "Time from the first lock of a transfer to its commit.", transfers);
  }

  public boolean isElastic() {
    return node.configurations().featureLevel() >= FeatureLevel.ELASTIC;
  }

  /** Asks segment 0 for the latest layout. */
  public void poll() {
    if (polling.compareAndSet(false, true)) {
      node.run(() -> router.refreshLayout(0, known, reply -> polled()));
    }
  }

  private void polled() {
    agent.proceed();
    List<LayoutTask> own =
        LayoutTask.all(layout()).stream()
            .filter(task -> isPrimaryOf(task.segments().getFirst()))
            .toList();
    Consumer<Reply> report =
        surveyed -> {
          SortedMap<String, String> found = agent.obstacles();
          if (surveyed instanceof Reply.Failure failure) {
            own.forEach(task -> found.put(task.title(), failure.text()));
          }
          obstacles = found;
          polling.set(false);
        };
    if (isPrimaryOf(0) || !own.isEmpty()) {
      survey(report);
    } else {
      report.accept(Reply.OK);
    }
  }

  private void survey(Consumer<Reply> then) {
    survey.run(epochOfFirst(), node.configurations().segmentCount(), then);
  }

  private long epochOfFirst() {
    Configuration first = node.configurations().of(0);
    return first == null ? 0 : first.epoch();
  }

  private boolean isPrimaryOf(int segment) {
    Configuration latest = node.configurations().of(segment);
    return latest != null && latest.primary().equals(node.self());
  }

  /** The result tells what was recorded, or is a failure. */
  public CompletableFuture<Reply> order(
      String reason, Function<LayoutOrders, LayoutChange> change) {
    if (!isElastic()) {
      return CompletableFuture.completedFuture(
          Reply.failure(
              ErrorCode.ERR, "this needs feature level 3: run `starling upgrade finalize`"));
    }
    CompletableFuture<Reply> result = new CompletableFuture<>();
    openOrders.incrementAndGet();
    var _ = result.thenRun(openOrders::decrementAndGet);
    afterSurvey(() -> record(reason, change, result::complete), result::complete);
    return result;
  }

  /** Whether an order has no result yet. */
  public boolean hasOpenOrders() {
    return openOrders.get() > 0;
  }

  private void afterSurvey(Runnable task, Consumer<Reply> failed) {
    node.run(() ->
        survey(reply -> {
          if (reply instanceof Reply.Failure) {
            failed.accept(reply);
          } else {
            task.run();
          }
        }));
  }

  private void record(
      String reason, Function<LayoutOrders, LayoutChange> change, Consumer<Reply> result) {
    AtomicReference<LayoutEvent> event = new AtomicReference<>(LayoutEvent.getDefaultInstance());
    agent.order(
        layout -> {
          LayoutChange made = change.apply(new LayoutOrders(layout, node.wallMillis(), reason));
          event.set(made.next().state().getEventsList().getLast());
          return made;
        },
        reply ->
            result.accept(
                reply instanceof Reply.Failure
                    ? reply
                    : new Reply.Status(Objects.requireNonNull(event.get()).getWhat())));
  }

  void measure(SegmentLayout.Range slots, ByteString prefix, Consumer<Optional<FoundKeys>> result) {
    node.run(() -> agent.measure(slots, prefix, result));
  }

  /**
   * The members of a segment, the live one with the fewest primary roles first. None if it is
   * unknown or still waits for its founding copies, or if one is being drained: that node could be
   * gone before it learns of a new segment.
   */
  public List<NodeId> membersLike(int segment) {
    KnownConfigurations all = node.configurations();
    Configuration like = segment < all.segmentCount() ? all.of(segment) : null;
    List<NodeId> live = node.liveNodes();
    return like == null
            || like.isFounding()
            || like.members().stream()
                .map(lifecycles)
                .anyMatch(it -> it == NodeLifecycle.DRAINS || it == NodeLifecycle.EVACUATES)
        ? List.of()
        : like.members().stream()
            .sorted(
                Comparator.comparingInt(
                    member -> live.contains(member) ? all.primariesOf(member) : Integer.MAX_VALUE))
            .toList();
  }

  /**
   * Compares the layouts of a loop's primaries with the node's. They fall behind only if data was
   * lost. To be called in that loop.
   */
  void checkPrimaries(Shard shard) {
    SegmentLayout latest = known.get();
    for (Replica replica : shard.replicas()) {
      SegmentCopy copy = replica.copy();
      if (copy == null || !copy.census().intents().isEmpty()) {
        continue;
      }
      int segment = replica.segment();

      SegmentLayout stored = copy.census().databases().layout();
      int version = stored == null ? 0 : stored.version();
      if (version > latest.version() && replica.isServing()) {
        router.refreshLayout(segment, known, ignored -> {});
      } else if (version < (segment == 0 ? latest.version() : latest.generation(segment))
          && replica.isServing()
          && restoring.add(segment)) {
        afterSurvey(() -> sweep(segment), failure -> restoring.remove(segment));
      }
    }
  }

  private void sweep(int segment) {
    node.lostLayout(segment);
    new ForeignKeySweep(
            router, known, segment, task -> node.after(0, task), swept -> restore(segment, swept))
        .start();
  }

  private void restore(int segment, boolean swept) {
    if (swept) {
      var _ =
          order("It was lost with the segment's data.", orders -> orders.restore(segment))
              .thenRun(() -> restoring.remove(segment));
    } else {
      restoring.remove(segment);
    }
  }

  private final class Host implements LayoutAgent.Host {
    @Override
    public boolean leads(int segment) {
      return isPrimaryOf(segment) && survey.isComplete(epochOfFirst());
    }

    @Override
    public void create(Configuration first) {
      after(0, () -> node.learn(first));
    }

    @Override
    public void after(long delayNanos, Runnable task) {
      node.after(delayNanos, task);
    }

    @Override
    public void changed(LayoutChange change, long moved, long tookNanos) {
      keys.add(moved);
      if (change.transfer() != null) {
        transfers.record(tookNanos, 1);
      }
      for (LayoutEvent event : eventsOf(change)) {
        decisions.decided(
            event.getSegments(0),
            event.getWhat(),
            new Reason(Reason.Kind.LAYOUT, event.getReason()),
            event.getAtMillis());
      }
      node.changed(change, moved);
    }
  }

  /** They name no key, since decisions and logs can be read without the secret. */
  static List<LayoutEvent> eventsOf(LayoutChange change) {
    return change.next().state().getEventsList().stream()
        .filter(event -> event.getVersion() == change.next().version())
        .map(event ->
            event.toBuilder().setWhat(event.getWhat().replaceAll("'.*'", "of keys")).build())
        .toList();
  }
}
