package io.starling.chaos.simulation.cluster;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.chaos.simulation.check.Coverage;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.TransferEvent;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.control.partition.PartitionSettings;
import io.starling.node.controlloop.LayoutService;
import io.starling.node.controlloop.PartitionService;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Now;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the server's {@link PartitionService} on every process, gives an operator's orders at random
 * ones, and checks the owners of all keys (I38).
 */
public final class Repartitioning {
  /** Of the keys and hash tags that the workloads use. */
  private static final List<String> PREFIXES =
      List.of("w", "w", "w0", "w1", "app", "app", "app0", "app1", "1", "2", "3", "4");

  private static final int SEGMENTS_ADDED_MAX = 2;
  private static final int TASKS_MAX = 2;
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final String BY_OPERATOR = "simulated";
  private static final double SPLIT_LOAD = 0.5;
  private static final double UNREACHED_LOAD = 50;
  private static final long SMALL_SPLIT_BYTES = 2 << 10;
  private static final long LARGE_SPLIT_BYTES = 256 << 10;
  private static final PartitionSettings NO_RULES =
      new PartitionSettings(
          /* learnsGroups= */ false,
          /* splits= */ false,
          SPLIT_LOAD,
          Long.MAX_VALUE,
          Duration.ZERO);

  /** A run is too short for rules that wait half a minute, so their clock runs this much faster. */
  private static final int RULES_SPEEDUP = 10;

  private final Cluster cluster;
  private final SplittableRandom random;
  private final long transferBytes;
  private final long pauseNanosMax;
  private final NavigableMap<Integer, SegmentLayout> committed = new TreeMap<>();
  private final Map<NodeProcess, PartitionService> services = new LinkedHashMap<>();
  private PartitionSettings rules = NO_RULES;
  private boolean stopped;

  /** No further round begins, so that the audit meets no transfer. */
  private boolean frozen;

  public Repartitioning(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    this.transferBytes = 500L << random.nextInt(8);
    this.pauseNanosMax = Duration.ofMillis(500L << random.nextInt(3)).toNanos();
  }

  /**
   * Lets the nodes decide, with a {@code split-size} that fits a run's few keys.
   *
   * @param operatorTime for so long, random orders come too
   */
  public void start(Duration operatorTime) {
    boolean splitsBySize = random.nextInt(4) < (operatorTime.isZero() ? 3 : 1);
    rules =
        new PartitionSettings(
            /* learnsGroups= */ random.nextInt(6) > 0,
            /* splits= */ true,
            random.nextInt(4) == 0 ? SPLIT_LOAD : UNREACHED_LOAD,
            (splitsBySize ? SMALL_SPLIT_BYTES : LARGE_SPLIT_BYTES) << random.nextInt(3),
            Duration.ofSeconds(random.nextInt(1, 30)));
    cluster.machines().forEach(machine -> runLater(machine, random.nextLong(ROUND.toNanos())));
    orderLater(this::draw, operatorTime.toNanos());
  }

  /** Gives scripted orders instead of random ones. */
  public void start(BiFunction<SegmentLayout, SplittableRandom, LayoutChange> orders) {
    orderLater((service, layout, once) -> orders.apply(layout, once), Long.MAX_VALUE);
    cluster.machines().forEach(machine -> runLater(machine, random.nextLong(ROUND.toNanos())));
  }

  public void stop() {
    stopped = true;
  }

  private void runLater(Machine machine, long delayNanos) {
    cluster
        .queue()
        .after(
            delayNanos,
            () -> {
              NodeProcess process = machine.process();
              if (process != null && !frozen && !machine.isPaused()) {
                process.inLoop(() -> runRound(process));
              }
              runLater(machine, ROUND.toNanos());
            });
  }

  private void runRound(NodeProcess process) {
    PartitionService service = serviceOf(process);
    Now now = process.now();
    if (!stopped) {
      service.run(new Now(RULES_SPEEDUP * now.monotonicNanos(), now.wallMillis()));
    } else if (service.layouts().isElastic()) {
      service.layouts().poll();
    }
  }

  private PartitionService serviceOf(NodeProcess process) {
    services.keySet().removeIf(each -> !each.isAlive());
    return services.computeIfAbsent(process, this::newService);
  }

  private PartitionService newService(NodeProcess process) {
    NodeLayout node = new NodeLayout(cluster, process, transferBytes, this::changed);
    PartitionService service =
        new PartitionService(
            node,
            rules,
            process.control().controller(),
            task ->
                node.run(() -> {
                  if (!stopped) {
                    task.run();
                  }
                }));
    service.findColdWith(() -> CompletableFuture.completedFuture(coldAsSeenBy(node)));
    return service;
  }

  /** Stands for the call to all nodes that it takes for alive. */
  private List<Integer> coldAsSeenBy(NodeLayout asker) {
    return services.entrySet().stream()
        .filter(each -> asker.liveNodes().contains(each.getKey().id()))
        .flatMap(each -> each.getValue().partitioner().cold().stream())
        .toList();
  }

  private interface Orders {
    LayoutChange next(LayoutService at, SegmentLayout layout, SplittableRandom once);
  }

  private void orderLater(Orders orders, long untilNanos) {
    SplittableRandom once = random.split();
    cluster
        .queue()
        .after(
            once.nextLong(pauseNanosMax),
            () -> {
              if (stopped || cluster.queue().nowNanos() >= untilNanos) {
                return;
              }
              NodeProcess process =
                  cluster.machines().get(once.nextInt(cluster.machines().size())).process();
              if (cluster.incidents().happens(Incidents.Source.MOVE) && process != null) {
                LayoutService at = serviceOf(process).layouts();
                var _ = at.order(BY_OPERATOR, latest -> orders.next(at, latest.layout(), once));
              }
              orderLater(orders, untilNanos);
            });
  }

  private LayoutChange draw(LayoutService at, SegmentLayout layout, SplittableRandom once) {
    // Only a memory limit tells automatic orders from an operator's.
    boolean automatic =
        !cluster.character().memory().equals(MemoryLimit.NONE) && layout.version() % 2 == 0;
    LayoutOrders orders = new LayoutOrders(layout, 0, BY_OPERATOR, automatic);
    List<KeyGroup> groups = layout.state().getGroupsList();
    SegmentLayout.Range range = layout.ranges().get(once.nextInt(layout.ranges().size()));
    if (stopped || LayoutTask.all(layout).size() >= TASKS_MAX) {
      // Cancelling groups in every run would leave few of them formed.
      if (!automatic && !orders.isBusy(range.segment())) {
        throw new RefusedException("there are enough tasks");
      }
      return orders.cancel(range.segment());
    }
    if (once.nextBoolean()) {
      return once.nextInt(groups.size() + 1) == 0
          ? orders.addGroup(
              ByteString.copyFromUtf8(PREFIXES.get(once.nextInt(PREFIXES.size()))),
              /* learned= */ automatic)
          : orders.removeGroup(
              groups.get(once.nextInt(groups.size())).getPrefix(), /* declined= */ !automatic);
    }
    long inUse =
        IntStream.concat(
                layout.ranges().stream().mapToInt(SegmentLayout.Range::segment),
                groups.stream().mapToInt(KeyGroup::getHome))
            .distinct()
            .count();
    if (inUse >= layout.founding().segmentCount() + SEGMENTS_ADDED_MAX
        || (inUse > 1 && once.nextBoolean())) {
      return orders.merge(range.segment(), once.nextInt(layout.segmentCount()));
    }
    return orders.split(
        new SegmentLayout.Range(
            once.nextInt(range.first(), range.end()), range.end(), range.segment()),
        0.5,
        at.membersLike(range.segment()));
  }

  /** What has yet to end; null if nothing. */
  public @Nullable String unfinished() {
    SegmentCopy first = copyOf(cluster.witness().configurations().latest().getFirst());
    if (first == null
        || !first.census().intents().isEmpty()
        || liveServices().anyMatch(LayoutService::hasOpenOrders)) {
      return "an order";
    }
    List<LayoutTask> tasks = LayoutTask.all(layoutIn(first));
    frozen = tasks.isEmpty();
    return frozen
        ? null
        : tasks.stream().map(task -> task.title() + " " + obstacles(task)).toList().toString();
  }

  private Stream<LayoutService> liveServices() {
    return services.entrySet().stream()
        .filter(each -> each.getKey().isAlive())
        .map(each -> each.getValue().layouts());
  }

  private List<String> obstacles(LayoutTask task) {
    return liveServices()
        .flatMap(service -> Stream.ofNullable(service.obstacles().get(task.title())))
        .toList();
  }

  /** To be called when all changes have ended, and the cluster is whole. */
  public void audit() {
    List<Configuration> segments = cluster.witness().configurations().latest();
    SegmentLayout latest = layoutIn(Objects.requireNonNull(copyOf(segments.getFirst())));
    for (Configuration each : segments) {
      int segment = each.segment();
      SegmentCopy copy = Objects.requireNonNull(copyOf(each));
      DatabaseMap databases = copy.census().databases();
      if (databases.generation(segment) != latest.generation(segment)) {
        throw new InvariantViolatedException(
            Invariant.I38,
            segment,
            "it has " + layoutIn(copy) + ", but its generation is " + latest.generation(segment));
      }
      copy.scanLeaves(
          0,
          ScanOrder.LEAF_COUNT,
          (leaf, key, header, value) -> {
            if (header.isHead()
                && databases.databaseOf(StoredKeys.spaceOf(key)) >= 0
                && latest.segmentOfKey(StoredKeys.clientKeyOf(key).bytes()) != segment) {
              throw new InvariantViolatedException(
                  Invariant.I38,
                  segment,
                  "it holds " + StoredKeys.clientKeyOf(key) + ", which another segment owns");
            }
          });
    }
  }

  /** The latest that is known to have committed. */
  public SegmentLayout layout() {
    return committed.isEmpty() ? cluster.character().layout() : committed.lastEntry().getValue();
  }

  private SegmentLayout layoutIn(SegmentCopy copy) {
    return Objects.requireNonNullElse(
        copy.census().databases().layout(), cluster.character().layout());
  }

  private @Nullable SegmentCopy copyOf(Configuration latest) {
    Replica primary = cluster.replica(latest.primary(), latest.segment());
    return primary == null || !primary.isServing() ? null : primary.copy();
  }

  private void changed(LayoutChange change, long keys) {
    SegmentLayout next = change.next();
    if (committed.put(next.version(), next) != null) {
      throw new InvariantViolatedException(
          Invariant.I38, InvariantViolatedException.NO_SEGMENT, next + " was committed twice");
    }
    cluster.sabotage().committed(next);
    Coverage coverage = cluster.witness().coverage();
    coverage.happened(keys > 0 ? TransferEvent.KEYS_TRANSFERRED : TransferEvent.LAYOUT_CHANGED);
    if (next.segmentCount() > change.before().segmentCount()) {
      coverage.happened(TransferEvent.SEGMENT_ADDED);
    } else if (LayoutTask.all(next).size() < LayoutTask.all(change.before()).size()) {
      coverage.happened(TransferEvent.TASK_FINISHED);
    }
    LayoutEvent latest = next.state().getEventsList().getLast();
    if (latest.getVersion() == next.version() && !latest.getReason().equals(BY_OPERATOR)) {
      TransferEvent.ofRule(latest.getWhat()).ifPresent(coverage::happened);
    }
    cluster
        .witness()
        .trace()
        .incident(
            cluster.queue().nowNanos(),
            InvariantViolatedException.NO_SEGMENT,
            () -> (next + ": " + keys + " keys in " + change.transfer()).replace('\n', ' '));
  }
}
