package io.starling.node.replication;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply that is held back until the writes it rests on are committed. Answers exactly once.
 *
 * <p>If they never commit in this epoch, a command that wrote has an unknown outcome: the next
 * primary may find the write or not. One that only read was certainly not applied.
 */
final class Waiter {
  private final Reply reply;
  private final boolean wrote;
  private final ReplyReceiver receiver;
  private int outstanding;
  private boolean answered;

  Waiter(Reply reply, boolean wrote, ReplyReceiver receiver) {
    this.reply = reply;
    this.wrote = wrote;
    this.receiver = receiver;
  }

  /** Adds to a list that is shared and immutable while it is empty, as most stay. */
  static List<Waiter> append(List<Waiter> list, Waiter waiter) {
    List<Waiter> grown = list.isEmpty() ? new ArrayList<>() : list;
    grown.add(waiter);
    return grown;
  }

  /** One more commit to wait for. */
  void expect() {
    outstanding++;
  }

  /** One of the awaited commits has come. */
  void committed() {
    if (--outstanding == 0) {
      answerIfDone();
    }
  }

  /** Answers now if there is nothing to wait for. */
  void answerIfDone() {
    if (outstanding == 0 && !answered) {
      answered = true;
      receiver.receive(reply);
    }
  }

  @Nullable EarlyReceiver earlyReceiver() {
    return wrote && !answered && !(reply instanceof Reply.Failure) ? receiver.early() : null;
  }

  /** Sends the reply ahead, unless it waits for more than the commit of this write. */
  void answerEarly(EarlyReceiver early, Version awaited) {
    if (outstanding == 1) {
      early.receiveIfHeld(reply, awaited);
    }
  }

  /** Answers something else instead: the command failed after all. */
  void answerInstead(Reply other) {
    if (!answered) {
      answered = true;
      receiver.receive(other);
    }
  }

  /** Answers with a failure, unless the command is a read that only removed an expired key. */
  void failIfWrote(Reply failure) {
    if (wrote) {
      answerInstead(failure);
    }
  }

  /** Answers nothing any more: the command has not happened, and may be given to another node. */
  void withdraw() {
    answered = true;
  }

  /** Tells the receiver of a read that its reply is final, if that still has to wait. */
  void reportEvaluatedRead() {
    if (!answered && !(reply instanceof Reply.Failure)) {
      receiver.evaluated();
    }
  }

  /** The epoch ended, or the level was not met, before the commits came. */
  void abandon(String reason) {
    if (!answered) {
      answered = true;
      receiver.receive(
          wrote
              ? Reply.failure(ErrorCode.UNKNOWN, "the write may or may not be applied: " + reason)
              : Reply.failure(ErrorCode.TRYAGAIN, reason));
    }
  }
}
