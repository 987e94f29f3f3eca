package io.starling.node.transaction.driver;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.Effect;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.evaluation.Evaluated;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.storage.entry.Key;
import java.util.List;

/** A run that evaluates a request, and commits the result. */
abstract class TransactionRun extends LockingRun implements TwoPhaseCommit.Listener {
  /** Of the effects that are published in one task of the event loop. */
  private static final int EFFECTS_AT_ONCE = 4_096;

  final Command command;
  final long seed;
  private Evaluated result = Evaluated.of(Reply.NIL);

  TransactionRun(
      RunHost host,
      Command command,
      Transaction transaction,
      long seed,
      TransactionRunner.Listener listener) {
    super(host, transaction, listener);
    this.command = command;
    this.seed = seed;
  }

  /** Evaluates the request, whose reads are complete and have one time. */
  abstract void evaluate();

  @Override
  abstract TransactionRun again(TransactionRunner.Listener listener);

  @Override
  Lock.Builder request(int segment) {
    return super.request(segment).setNowMillis(reads().sharedMillis());
  }

  @Override
  final void locked() {
    reads().chooseTime(driver().wallMillis());
    if (reads().incomplete().isEmpty()) {
      evaluate();
    } else {
      advance();
    }
  }

  final Reply reply() {
    return result.reply();
  }

  final void commit(Evaluated evaluated) {
    result = evaluated;
    sendChanges(evaluated);
  }

  void sendChanges(Evaluated evaluated) {
    new TwoPhaseCommit(
            this, sender(), reads(), evaluated.changes(), command.is(CommandFlag.DENYOOM))
        .run(this);
  }

  /** The reply waits for the delivery of messages, so that later ones cannot overtake them. */
  @Override
  public void committed() {
    publish(result.effects());
  }

  private void publish(List<Effect> effects) {
    if (effects.size() > EFFECTS_AT_ONCE) {
      driver()
          .services()
          .publish(
              effects.subList(0, EFFECTS_AT_ONCE),
              () -> publish(effects.subList(EFFECTS_AT_ONCE, effects.size())));
      return;
    }
    if (effects.stream().anyMatch(Effect.Publication.class::isInstance)) {
      driver().services().publish(effects, () -> finish(result.reply()));
      return;
    }
    if (!effects.isEmpty()) {
      driver().services().publish(effects, null);
    }
    finish(result.reply());
  }

  @Override
  public final void aborted(Reply cause) {
    failed(cause);
  }

  @Override
  public final void unknown(Reply failure) {
    finish(failure);
  }

  /**
   * The keys that guessed replies led to may be too large, locked or unavailable, and not needed.
   * So a run without guesses follows, which starts with no reads and has its own deadline.
   */
  @Override
  final void gaveUp(Reply reply, TransactionRunner.Listener waiting) {
    if (reads().followedGuesses()
        && reply instanceof Reply.Failure failure
        && failure.code() != ErrorCode.UNKNOWN) {
      TransactionRun again = again(waiting);
      again.reads().forbidGuesses();
      driver().counters().retries().increment();
      driver().executeAtNextTick(again, again::start);
    } else {
      super.gaveUp(reply, waiting);
    }
  }

  final DatabaseKey nameOf(byte[] declaredKey) {
    return new DatabaseKey(transaction().context().database(), Key.of(declaredKey));
  }

  final int segmentOf(DatabaseKey key) {
    return reads().layout().segmentOfKey(key.key().bytes());
  }
}
