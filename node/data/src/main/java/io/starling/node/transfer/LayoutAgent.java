package io.starling.node.transfer;

import com.google.protobuf.ByteString;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.tracking.FeedSubscriptions;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Records a node's orders in the layout, and carries out the tasks of the segments that the node
 * leads, one change at a time. It keeps nothing: any primary continues from the layout, and of two
 * agents that try the same step one fails.
 */
public final class LayoutAgent {
  private static final Duration ORDER_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration RETRY_MIN = Duration.ofMillis(10);
  private static final Duration RETRY_MAX = Duration.ofSeconds(2);

  /** Nodes that subscribe to a new segment before it has keys need not invalidate any cache. */
  private static final Duration NEW_SEGMENT_REST =
      FeedSubscriptions.RENEWAL.multipliedBy(3).dividedBy(2);

  /** Applying the keys takes about as long as copying them did. Then clients get as much time. */
  private static final int REST_FACTOR = 2;

  private static final int ORDERS_MAX = 64;

  /** A task that has found no room for so long is given up. */
  private static final Duration ROOM_TIMEOUT = Duration.ofSeconds(30);

  /** The node. */
  public interface Host {
    /** Whether this node is the primary of a segment, as far as it knows. */
    boolean leads(int segment);

    /** Adopts the first configuration of a new segment. It may be told again. */
    void create(Configuration first);

    /** Runs a task in the agent's event loop. */
    void after(long delayNanos, Runnable task);

    /** A change that this agent made has committed. */
    void changed(LayoutChange change, long keys, long tookNanos);
  }

  private record Order(
      Function<SegmentLayout, LayoutChange> change, Consumer<Reply> outcome, long sinceNanos) {}

  private final TransactionDriver driver;
  private final KnownLayout known;
  private final Host host;
  private final long transferBytes;
  private final RandomGenerator random;
  private final Deque<Order> orders = new ArrayDeque<>();
  private final Map<String, String> obstacles = new TreeMap<>();
  private final Map<String, Long> noRoomSinceNanos = new TreeMap<>();
  private long retryNanos = RETRY_MIN.toNanos();
  private int turn;
  private boolean busy;

  /**
   * @param transferBytes what one transfer carries, unless a single slot has more
   */
  public LayoutAgent(
      TransactionDriver driver, Host host, long transferBytes, RandomGenerator random) {
    this.random = random;
    this.driver = driver;
    this.known = driver.services().layouts();
    this.host = host;
    this.transferBytes = transferBytes;
  }

  /**
   * @param change is given the latest layout, perhaps several times; see {@link LayoutOrders}
   * @param outcome OK once it is recorded, or a failure
   */
  public void order(Function<SegmentLayout, LayoutChange> change, Consumer<Reply> outcome) {
    if (orders.size() == ORDERS_MAX) {
      outcome.accept(Reply.failure(ErrorCode.BUSY, "too many changes of the layout are waiting"));
    } else {
      orders.add(new Order(change, outcome, driver.nanos()));
      proceed();
    }
  }

  /**
   * Sizes the keys of some slots that have a prefix, or without one the ungrouped keys. The result
   * is empty if the segment cannot tell now.
   */
  public void measure(
      SegmentLayout.Range slots, ByteString prefix, Consumer<Optional<FoundKeys>> result) {
    FindKeys wanted =
        FindKeys.newBuilder()
            .setPrefix(prefix)
            .setFirstSlot(slots.first())
            .setEndSlot(slots.end())
            .setMeasuresOnly(true)
            .setBytesMax(transferBytes)
            .build();
    driver.findKeys(
        slots.segment(),
        wanted,
        reply -> {
          if (StepStatus.PENDING.is(reply)) {
            host.after(RETRY_MIN.toNanos(), () -> measure(slots, prefix, result));
          } else {
            result.accept(
                reply instanceof Reply.Bulk(byte[] bytes)
                    ? Optional.of(Steps.parse(FoundKeys.parser(), bytes))
                    : Optional.empty());
          }
        });
  }

  /** Why the latest step of a task has failed here, by its title. */
  public SortedMap<String, String> obstacles() {
    return new TreeMap<>(obstacles);
  }

  /** To be called when the layout or a primary may have changed. */
  public void proceed() {
    announceNextSegment(known.get());
    if (busy) {
      return;
    }
    SegmentLayout layout = known.get();
    List<LayoutTask> own =
        LayoutTask.all(layout).stream()
            .filter(task -> host.leads(task.segments().getFirst()))
            .toList();
    obstacles.keySet().retainAll(own.stream().map(LayoutTask::title).toList());
    noRoomSinceNanos.keySet().retainAll(obstacles.keySet());
    busy = !orders.isEmpty() || !own.isEmpty();
    if (!orders.isEmpty()) {
      Order order = orders.remove();
      driver
          .router()
          .refreshLayout(
              0,
              known,
              reply -> {
                if (reply instanceof Reply.Failure) {
                  recorded(order, reply);
                } else {
                  record(order);
                }
              });
    } else if (busy) {
      begin(layout, own.get(Math.floorMod(turn, own.size())));
    }
  }

  private void record(Order order) {
    LayoutChange change;
    try {
      change = order.change().apply(known.get());
    } catch (RefusedException refused) {
      recorded(order, Reply.failure(ErrorCode.ERR, refused.text()));
      return;
    }
    commit(change, reply -> recorded(order, reply));
  }

  private void recorded(Order order, Reply reply) {
    rest(RETRY_MIN.toNanos());
    if (reply instanceof Reply.Number) {
      order.outcome().accept(Reply.OK);
    } else if (reply instanceof Reply.Failure failure && failure.code() != ErrorCode.TRYAGAIN) {
      order.outcome().accept(reply);
    } else if (driver.nanos() - order.sinceNanos() > ORDER_TIMEOUT.toNanos()) {
      order.outcome().accept(Reply.failure(ErrorCode.TRYAGAIN, describe(reply)));
    } else {
      orders.addFirst(order);
    }
  }

  private void begin(SegmentLayout layout, LayoutTask task) {
    LayoutTask.Stretch stretch = task.next();
    long now = driver.nanos();
    if (now - noRoomSinceNanos.getOrDefault(task.title(), now) > ROOM_TIMEOUT.toNanos()) {
      advance(
          task,
          task.giveUp(new LayoutOrders(layout, driver.wallMillis(), "The target has no room.")));
    } else if (stretch.target() == layout.segmentCount()) {
      addSegment(layout, task);
    } else if (stretch.movesKeys()) {
      driver.findKeys(
          stretch.source(),
          stretch.keys().toBuilder().setBytesMax(transferBytes).build(),
          reply -> searched(task, reply));
    } else {
      advance(task, task.advance(stretch.endSlot(), driver.wallMillis()));
    }
  }

  /** At once and by every node, so that its members count it before they are drained. */
  private void announceNextSegment(SegmentLayout layout) {
    List<NodeId> members =
        layout.state().getNextMembersList().stream()
            .map(member -> new NodeId(member.getHigh(), member.getLow()))
            .toList();
    if (!members.isEmpty()) {
      host.create(
          new Configuration(
              layout.segmentCount(), 1, members.getFirst(), members, FeatureLevel.ELASTIC));
    }
  }

  /** No request goes to the segment until it serves. */
  private void addSegment(SegmentLayout layout, LayoutTask task) {

    driver
        .router()
        .refreshLayout(
            layout.segmentCount(),
            known,
            reply -> {
              if (reply instanceof Reply.Failure) {
                hindered(task, reply);
              } else {
                advance(task, new LayoutDraft(layout).addSegment().done());
              }
            });
  }

  private void searched(LayoutTask task, Reply reply) {
    if (reply instanceof Reply.Bulk(byte[] bytes)) {
      FoundKeys found = Steps.parse(FoundKeys.parser(), bytes);
      int slot = task.next().keys().getFirstSlot();
      LayoutChange instead = found.getOversized() ? task.avoid(slot, driver.wallMillis()) : null;
      if (instead != null) {
        advance(task, instead);
      } else if (found.getImmovable()) {
        hindered(
            task,
            Reply.failure(ErrorCode.ERR, "slot " + slot + " has too many keys to be transferred"));
      } else {
        advance(
            task,
            task.advance(Math.min(task.next().endSlot(), found.getEndSlot()), driver.wallMillis()));
      }
    } else if (StepStatus.PENDING.is(reply)) {
      rest(RETRY_MIN.toNanos() / 2);
    } else {
      hindered(task, reply);
    }
  }

  private void advance(LayoutTask task, LayoutChange change) {
    long began = driver.nanos();
    commit(
        change,
        reply -> {
          if (reply instanceof Reply.Number) {
            obstacles.remove(task.title());
            retryNanos = RETRY_MIN.toNanos();
            rest(
                change.next().segmentCount() > change.before().segmentCount()
                    ? NEW_SEGMENT_REST.toNanos()
                    : Math.min(RETRY_MAX.toNanos(), REST_FACTOR * (driver.nanos() - began)));
          } else {
            hindered(task, reply);
          }
        });
  }

  private void commit(LayoutChange change, Consumer<Reply> then) {
    long began = driver.nanos();
    driver.changeLayout(
        change,
        reply -> {
          then.accept(reply);
          if (reply instanceof Reply.Number(long keys)) {
            host.changed(change, keys, driver.nanos() - began);
          }
        });
  }

  /** The next attempt is for another task, if there is one. */
  private void hindered(LayoutTask task, Reply cause) {
    turn++;
    if (Misrouted.isStale(cause)) {
      rest(0);
      return;
    }
    obstacles.put(task.title(), describe(cause));
    if (cause instanceof Reply.Failure failure && failure.code() == ErrorCode.OOM) {
      noRoomSinceNanos.putIfAbsent(task.title(), driver.nanos());
    }
    // Two agents with the same rhythm would keep meeting at segment 0.
    rest(random.nextLong(retryNanos / 2, retryNanos));
    retryNanos = Math.min(RETRY_MAX.toNanos(), 2 * retryNanos);
  }

  private static String describe(Reply cause) {
    if (cause instanceof Reply.Failure failure && !LargeLock.is(cause)) {
      return failure.text();
    }
    return StepStatus.LOST.is(cause)
        ? "a primary has changed"
        : "a large request or another transfer holds a segment";
  }

  private void rest(long nanos) {
    host.after(
        nanos,
        () -> {
          busy = false;
          proceed();
        });
  }
}
