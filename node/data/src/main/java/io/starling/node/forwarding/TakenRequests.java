package io.starling.node.forwarding;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.function.Consumer;

/** The requests that a primary here has evaluated, and whose replies wait for a majority. */
final class TakenRequests {
  private final Deque<Attempt> attempts = new ArrayDeque<>();

  /** Keeps it, unless it was answered at once. One that waits for a lock may be handed back. */
  void add(Attempt attempt, Consumer<Attempt> handBack) {
    if (!attempt.isAnswered()) {
      attempts.addLast(attempt);
      attempt.whenNotServed(
          returned -> {
            attempts.remove(returned);
            handBack.accept(returned);
          });
    }
  }

  /** Those that were answered since the last {@link #expire} are still among them. */
  Collection<Attempt> all() {
    return attempts;
  }

  /**
   * Gives up what is late, and lets go of all that is answered: one that waits long must not keep
   * others in memory.
   */
  void expire(long nowNanos) {
    if (!attempts.isEmpty()) {
      attempts.removeIf(Attempt::isAnswered);
      attempts.stream()
          .filter(each -> each.isLate(nowNanos))
          .toList()
          .forEach(TakenRequests::giveUp);
    }
  }

  private static void giveUp(Attempt attempt) {
    attempt.receive(
        attempt.mayWrite()
            ? Reply.failure(
                ErrorCode.UNKNOWN,
                "the write may or may not be applied: timed out waiting for a majority")
            : Reply.failure(ErrorCode.TRYAGAIN, "timed out waiting for the read to be confirmed"));
  }
}
