package io.starling.node.loop;

import io.starling.node.command.CommandServices;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.Workers;
import io.starling.node.transaction.driver.TransactionCounters;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.driver.TransactionRecovery;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One event loop's driver and recovery of transactions across segments. */
public final class LoopTransactions {
  private static final Logger LOG = LoggerFactory.getLogger(LoopTransactions.class);

  private final TransactionDriver driver;
  private final TransactionRecovery recovery;
  private volatile @Nullable SegmentRouter router;
  private volatile List<TransactionRecovery.Stored> inDoubt = List.of();

  LoopTransactions(
      Shard shard,
      CommandServices services,
      Workers workers,
      NodeClock clock,
      long seed,
      Runnable wake) {
    SegmentRouter toAllLoops =
        (request, reply) -> Objects.requireNonNull(router).submit(request, reply);
    this.driver =
        new TransactionDriver(
            toAllLoops,
            services,
            workers,
            clock::monotonicNanos,
            () -> clock.now().wallMillis(),
            new SplittableRandom(seed));
    driver.onTickNeeded(wake);
    this.recovery =
        new TransactionRecovery(toAllLoops, shard::transactionRecords, clock.monotonicNanos());
    recovery.onAbortInDoubt(LoopTransactions::warnOfAbort);
  }

  /** The router exists only when all loops do. */
  void routeWith(SegmentRouter nodeRouter) {
    router = nodeRouter;
  }

  /** To be used in its event loop. */
  public TransactionDriver runner() {
    return driver;
  }

  void runLarge(SegmentRequest request, ReplyReceiver reply) {
    driver.runLarge(request, reply);
  }

  void tick(long nowNanos) {
    recovery.tick(nowNanos);
    inDoubt = recovery.inDoubt();
    driver.tick();
  }

  boolean isPacing() {
    return driver.isPacing();
  }

  boolean hasWork() {
    return driver.hasWork();
  }

  /** For any thread. */
  public TransactionCounters counters() {
    return driver.counters();
  }

  /** For any thread; see {@link TransactionRecovery#inDoubt}. */
  public List<TransactionRecovery.Stored> inDoubt() {
    return inDoubt;
  }

  private static void warnOfAbort(TransactionRecovery.Stored intent) {
    LOG.warn(
        "Aborted transaction {} in segment {} after segment {} was unavailable;"
            + " if a loss of data was accepted there, other segments may have applied it",
        intent.record().id(),
        intent.segment(),
        intent.record().peer());
  }
}
