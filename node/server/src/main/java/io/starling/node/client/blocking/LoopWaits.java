package io.starling.node.client.blocking;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.command.ClientContext;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import java.util.List;
import java.util.function.Consumer;

/** Drives the {@link LocalWaits} of one event loop. */
final class LoopWaits implements LocalWaits.Host {
  /** The rest of a waiter's number by this is the index of its loop. */
  static final int LOOPS_MAX = 1 << 16;

  private final TaskLoop loop;
  private final SegmentRouter router;
  private final ClusterView cluster;
  private final NodeLevel level;
  private final LocalWaits waits = new LocalWaits(this);
  private long nextNumber;

  /** Whether it has had a registration or line at its latest tick, or since. */
  private volatile boolean active;

  LoopWaits(
      TaskLoop loop, long firstNumber, SegmentRouter router, ClusterView cluster, NodeLevel level) {
    this.loop = loop;
    this.nextNumber = firstNumber;
    this.router = router;
    this.cluster = cluster;
    this.level = level;
  }

  boolean runsIn(TaskLoop other) {
    return loop.equals(other);
  }

  LocalWaits waits() {
    return waits;
  }

  /** Any thread. */
  boolean isActive() {
    return active;
  }

  /** Runs a step later in the loop; any thread. */
  void post(Consumer<LocalWaits> step) {
    loop.execute(() -> step.accept(waits));
  }

  @Override
  public long nanos() {
    return loop.nanoTime();
  }

  @Override
  public int featureLevel() {
    return level.current();
  }

  @Override
  public int segmentOfKey(byte[] key) {
    return cluster.layout().segmentOfKey(key);
  }

  @Override
  public void refreshLayout(int segment, Consumer<Reply> reply) {
    router.refreshLayout(segment, cluster.layouts(), reply);
  }

  @Override
  public WaiterId nextWaiter() {
    nextNumber += LOOPS_MAX;
    return new WaiterId(cluster.self(), nextNumber);
  }

  @Override
  public void submit(int segment, int database, List<byte[]> arguments, Consumer<Reply> reply) {
    SegmentRequest request =
        new SegmentRequest(segment, arguments, Levels.DEFAULT.with(Levels.FollowerRead.OVER))
            .in(ClientContext.DEFAULT.withDatabase(database));
    router.submit(request, reply::accept);
  }

  @Override
  public void scheduleTick() {
    active = true;
    loop.schedule(this::tick, LocalWaits.TICK.toNanos());
  }

  private void tick() {
    waits.tick();
    active = !waits.isIdle();
  }
}
