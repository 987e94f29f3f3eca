package io.starling.node.forwarding;

import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.LargeLock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The requests of local clients that a primary has handed back because they are outgrown, or need a
 * key that a large request holds. The later requests of their lines wait behind them.
 */
final class Deferrals {
  private final DispatcherHost host;
  private final PipelineOrder order;
  private final long timeoutNanos;

  /** Outgrown requests whose replies are not yet next. Their connections' windows bound them. */
  private final List<Attempt> notStarted = new ArrayList<>();

  private int count;
  private int held;

  Deferrals(DispatcherHost host, PipelineOrder order, long timeoutNanos) {
    this.host = host;
    this.order = order;
    this.timeoutNanos = timeoutNanos;
  }

  /** Takes a request that was not evaluated. One without a deferral just waits for a primary. */
  void handedBack(Attempt attempt) {
    Reply deferral = attempt.takeDeferral();
    if (deferral == null) {
      order.await(attempt);
    } else if (Outgrown.is(deferral)) {
      order.holdLine(attempt, host.nanos());
      count++;
      if (!start(attempt)) {
        notStarted.add(attempt);
      }
    } else if (attempt.lockedNanos(host.nanos()) > host.lockTimeout().toNanos()) {
      attempt.receive(LargeLock.TIMED_OUT);
    } else {
      attempt.stepAside();
      attempt.restart(host.nanos() + timeoutNanos);
      order.await(attempt);
      host.tryAgainSoon();
    }
  }

  /** A large reply that waited for an earlier one would hold memory which that one may need. */
  private boolean start(Attempt attempt) {
    if (!attempt.stepAside()) {
      return false;
    }
    Consumer<Reply> end =
        reply -> {
          count--;
          if (order.releaseLine(attempt)) {
            host.tryAgainSoon();
          }
          attempt.receive(reply);
        };
    if (attempt.followsLoss()) {
      end.accept(FailedWrites.REFUSAL);
    } else {
      host.runLarge(attempt.request(), attempt.timing(end));
    }
    return true;
  }

  void tick(long nowNanos) {
    held = 0;
    if (count == 0) {
      return;
    }
    List<Attempt> candidates = List.copyOf(notStarted);
    notStarted.clear();
    for (Attempt attempt : candidates) {
      if (!start(attempt)) {
        notStarted.add(attempt);
      }
    }
    for (Attempt attempt : order.waiting()) {
      PipelineOrder.Line line = attempt.line();
      if (line != null && line.holdsBack(attempt)) {
        attempt.stepAside();
        attempt.restart(nowNanos + timeoutNanos);
        held++;
      }
    }
  }

  /** The requests that waited behind outgrown ones at the last tick. */
  int held() {
    return held;
  }

  /** The outgrown requests without a reply. */
  int count() {
    return count;
  }
}
