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
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.Replica;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transfer.LayoutAgent;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders groups, splits and merges at random nodes, whose real {@link LayoutAgent}s carry them out,
 * and checks the owners of all keys (I38).
 */
public final class Repartitioning {
  /** Of the keys and hash tags that the workloads use. */
  private static final List<String> PREFIXES =
      List.of("w", "w", "w0", "w1", "app", "app", "app0", "app1", "1", "2", "3", "4");

  private static final int SEGMENTS_ADDED_MAX = 2;
  private static final int TASKS_MAX = 2;
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final SplittableRandom random;
  private final SplittableRandom jitter;
  private final long transferBytes;
  private final long pauseNanosMax;
  private final NavigableMap<Integer, SegmentLayout> committed = new TreeMap<>();
  private final List<NodeProcess> ordering = new ArrayList<>();
  private boolean stopped;

  /** No further transfer starts, so that the audit meets none. */
  private boolean frozen;

  public Repartitioning(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    this.jitter = new SplittableRandom(0);
    this.transferBytes = 500L << random.nextInt(8);
    this.pauseNanosMax = Duration.ofMillis(500L << random.nextInt(3)).toNanos();
  }

  public void start() {
    start(this::draw);
  }

  /** Gives scripted orders instead of random ones. */
  public void start(BiFunction<SegmentLayout, SplittableRandom, LayoutChange> orders) {
    orderLater(orders);
    cluster.machines().forEach(this::pollLater);
  }

  public void stop() {
    stopped = true;
  }

  private void pollLater(Machine machine) {
    cluster
        .queue()
        .after(
            random.nextLong(2 * POLL.toNanos()),
            () -> {
              NodeProcess process = machine.process();
              if (process != null && isElastic()) {
                process.refreshLayout(0, () -> agentOf(process).proceed());
              }
              pollLater(machine);
            });
  }

  private boolean isElastic() {
    return cluster.witness().configurations().latest().stream()
        .allMatch(each -> each.featureLevel() >= FeatureLevel.ELASTIC && !each.isFounding());
  }

  private void orderLater(BiFunction<SegmentLayout, SplittableRandom, LayoutChange> orders) {
    SplittableRandom once = random.split();
    cluster
        .queue()
        .after(
            once.nextLong(pauseNanosMax),
            () -> {
              if (stopped) {
                return;
              }
              NodeProcess process =
                  cluster.machines().get(once.nextInt(cluster.machines().size())).process();
              if (cluster.incidents().happens(Incidents.Source.MOVE)
                  && process != null
                  && isElastic()) {
                ordering.add(process);
                process.inLoop(
                    () ->
                        agentOf(process)
                            .order(
                                layout -> orders.apply(layout, once),
                                reply -> ordering.remove(process)));
              }
              orderLater(orders);
            });
  }

  private LayoutChange draw(SegmentLayout layout, SplittableRandom once) {
    // Only a memory limit tells automatic orders from an operator's.
    boolean automatic =
        !cluster.character().memory().equals(MemoryLimit.NONE) && layout.version() % 2 == 0;
    LayoutOrders orders = new LayoutOrders(layout, 0, "simulated", automatic);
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
        membersLike(range.segment()));
  }

  /** None while one is being drained, as in the server. */
  private List<NodeId> membersLike(int segment) {
    List<NodeId> members = cluster.witness().configurations().latest().get(segment).members();
    return cluster.machines().stream()
            .anyMatch(machine -> machine.stay().isLeaving() && members.contains(machine.id()))
        ? List.of()
        : members;
  }

  private LayoutAgent agentOf(NodeProcess process) {
    return process.transactions().agent(new Host(process), transferBytes, jitter);
  }

  /** What has yet to end; null if nothing. */
  public @Nullable String unfinished() {
    SegmentCopy first = copyOf(cluster.witness().configurations().latest().getFirst());
    if (first == null
        || !first.census().intents().isEmpty()
        || ordering.stream().anyMatch(NodeProcess::isAlive)) {
      return "an order";
    }
    List<LayoutTask> tasks = LayoutTask.all(layoutIn(first));
    frozen = tasks.isEmpty();
    return frozen
        ? null
        : tasks.stream().map(task -> task.title() + " " + obstacles(task)).toList().toString();
  }

  private List<String> obstacles(LayoutTask task) {
    return cluster.machines().stream()
        .map(Machine::process)
        .filter(Objects::nonNull)
        .flatMap(process -> Stream.ofNullable(agentOf(process).obstacles().get(task.title())))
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

  private final class Host implements LayoutAgent.Host {
    private final NodeProcess process;

    Host(NodeProcess process) {
      this.process = process;
    }

    @Override
    public boolean leads(int segment) {
      Replica replica = process.shard().replica(segment);
      return !frozen && replica != null && replica.isPrimary();
    }

    @Override
    public void create(Configuration first) {
      cluster.witness().configurations().splitOff(first.segment());
      after(0, () -> process.shard().learn(first, process.now()));
    }

    @Override
    public void after(long delayNanos, Runnable task) {
      cluster.queue().after(delayNanos, () -> process.inLoop(task));
    }

    @Override
    public void changed(LayoutChange change, long keys, long tookNanos) {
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
      cluster
          .witness()
          .trace()
          .incident(
              cluster.queue().nowNanos(),
              InvariantViolatedException.NO_SEGMENT,
              () -> (next + ": " + keys + " keys in " + change.transfer()).replace('\n', ' '));
    }
  }
}
