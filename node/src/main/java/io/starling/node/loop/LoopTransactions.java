package io.starling.node.loop;

import io.starling.node.command.CommandServices;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.driver.TransactionRecovery;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One event loop's driver and recovery of transactions across segments. */
final class LoopTransactions {
  private final TransactionDriver driver;
  private final TransactionRecovery recovery;
  private volatile @Nullable SegmentRouter router;

  LoopTransactions(Shard shard, CommandServices services, NodeClock clock, long seed) {
    SegmentRouter toAllLoops =
        (request, reply) -> Objects.requireNonNull(router).submit(request, reply);
    this.driver =
        new TransactionDriver(
            toAllLoops,
            services,
            clock::monotonicNanos,
            () -> clock.now().wallMillis(),
            new SplittableRandom(seed));
    this.recovery =
        new TransactionRecovery(toAllLoops, shard::transactionRecords, clock.monotonicNanos());
  }

  /** The router exists only when all loops do. */
  void routeWith(SegmentRouter nodeRouter) {
    router = nodeRouter;
  }

  TransactionRunner runner() {
    return driver;
  }

  void tick(long nowNanos) {
    recovery.tick(nowNanos);
    driver.tick();
  }
}
