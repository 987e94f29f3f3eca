package io.starling.node.transaction.driver;

import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.StepStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Applies the intents of large requests a few steps at a time, in turns. A Resolve step is a short
 * message for much work, and hundreds at once would stall their event loop. The intents bound the
 * queue.
 */
final class ResolveQueue {
  private record Intent(StepSender sender, int segment, Runnable ended) {}

  private final Deque<Intent> waiting = new ArrayDeque<>();
  private final Set<Intent> sent = new LinkedHashSet<>();
  private final int stepsAtOnce;
  private boolean advanced;

  ResolveQueue(int stepsAtOnce) {
    this.stepsAtOnce = stepsAtOnce;
  }

  int waitingCount() {
    return waiting.size();
  }

  /** If no step was sent since the last call, the others no longer wait for the unanswered ones. */
  void passStalled() {
    if (!advanced) {
      sent.clear();
      sendNext();
    }
    advanced = false;
  }

  /** Takes a committed intent. {@code ended} runs when it is applied, or a step has failed. */
  void add(StepSender sender, int segment, Runnable ended) {
    waiting.add(new Intent(sender, segment, ended));
    sendNext();
  }

  private void sendNext() {
    if (sent.size() < stepsAtOnce && !waiting.isEmpty()) {
      Intent next = waiting.remove();
      sent.add(next);
      advanced = true;
      next.sender().resolvePart(next.segment(), /* commit= */ true, reply -> answered(next, reply));
    }
  }

  private void answered(Intent intent, Reply reply) {
    sent.remove(intent);
    if (StepStatus.PENDING.is(reply)) {
      waiting.add(intent);
    } else {
      intent.ended().run();
    }
    sendNext();
  }
}
