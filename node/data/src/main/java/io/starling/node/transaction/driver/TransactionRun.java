package io.starling.node.transaction.driver;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.Effect;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.evaluation.SpanningView;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.List;

/** One transaction: evaluates it until it has read all that it needs, and commits the result. */
final class TransactionRun extends LockingRun implements TwoPhaseCommit.Listener {
  private final Command command;
  private final long seed;
  private SpanningView.Result result = SpanningView.Result.of(Reply.NIL);

  TransactionRun(
      TransactionDriver driver,
      Command command,
      Transaction transaction,
      long seed,
      TransactionRunner.Listener listener) {
    super(driver, transaction, listener);
    this.command = command;
    this.seed = seed;
  }

  /** The first round locks the declared and watched keys. */
  void start() {
    long unused = isScript() ? driver().unusedKeys().of(scriptHash()) : 0;
    List<DatabaseKey> keys = declaredKeys();
    for (int i = 0; i < keys.size(); i++) {
      if (i >= Long.SIZE || (unused & (1L << i)) == 0) {
        reads().of(segmentOf(keys.get(i))).needHead(keys.get(i));
      }
    }
    transaction().watches().keySet().forEach(reads()::of);
    advance();
  }

  @Override
  Lock.Builder request(int segment) {
    return super.request(segment).setNowMillis(reads().sharedMillis());
  }

  @Override
  void locked() {
    reads().chooseTime(driver().wallMillis());
    if (!reads().incomplete().isEmpty()) {
      advance();
      return;
    }
    SpanningView view = new SpanningView(reads(), driver().services(), seed);
    result = view.evaluate(command, transaction());
    driver().worked(view.workUnits());
    if (!reads().incomplete().isEmpty()) {
      advance();
    } else if (reserve(
        reads().bytes()
            + result.changes().values().stream().mapToLong(Changes::getSerializedSize).sum())) {
      new TwoPhaseCommit(this, sender(), reads(), result.changes(), command.is(CommandFlag.DENYOOM))
          .run(this);
    } else {
      failed(TransactionDriver.OUT_OF_MEMORY);
    }
  }

  /** The reply waits for the delivery of messages, so that later ones cannot overtake them. */
  @Override
  public void committed() {
    if (isScript()) {
      noteUnusedKeys();
    }
    List<Effect> effects = result.effects();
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
  public void aborted(Reply cause) {
    failed(cause);
  }

  @Override
  public void unknown(Reply failure) {
    finish(failure);
  }

  /**
   * The keys that guessed replies led to may be too large, locked or unavailable, and not needed.
   * So a run without guesses follows, which starts with no reads and has its own deadline.
   */
  @Override
  void gaveUp(Reply reply, TransactionRunner.Listener waiting) {
    if (reads().followedGuesses()
        && reply instanceof Reply.Failure failure
        && failure.code() != ErrorCode.UNKNOWN) {
      TransactionRun again = new TransactionRun(driver(), command, transaction(), seed, waiting);
      again.reads().forbidGuesses();
      driver().counters().retries().increment();
      driver().executeAtNextTick(again, again::start);
    } else {
      super.gaveUp(reply, waiting);
    }
  }

  private void noteUnusedKeys() {
    List<DatabaseKey> keys = declaredKeys();
    long unused = 0;
    for (int i = 0; i < Math.min(keys.size(), Long.SIZE); i++) {
      unused |= reads().wasUsed(segmentOf(keys.get(i)), keys.get(i)) ? 0 : 1L << i;
    }
    driver().unusedKeys().note(scriptHash(), unused);
  }

  private boolean isScript() {
    return command.is(CommandFlag.NO_MANDATORY_KEYS);
  }

  private int scriptHash() {
    return Arrays.hashCode(transaction().arguments().get(1));
  }

  private List<DatabaseKey> declaredKeys() {
    return command.keys().keysOf(transaction().arguments()).stream()
        .map(key -> new DatabaseKey(transaction().context().database(), Key.of(key)))
        .toList();
  }

  private int segmentOf(DatabaseKey key) {
    return driver().services().layout().segmentOfKey(key.key().bytes());
  }
}
