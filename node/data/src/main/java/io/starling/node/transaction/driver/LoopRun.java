package io.starling.node.transaction.driver;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.Outgrown;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.evaluation.Evaluated;
import io.starling.node.transaction.evaluation.LoopEvaluation;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import java.util.Arrays;
import java.util.List;

/**
 * A transaction on its event loop. It is evaluated until it has read all that it needs, or until it
 * outgrows the loop.
 */
final class LoopRun extends TransactionRun {
  /** Longer values are fetched only if a command reads them, which takes another round. */
  private static final int VALUE_BYTES_MAX = 16 << 10;

  private static final int SAMPLED_KEYS_MAX = 32;

  private final TransactionDriver loop;
  private final boolean mayOutgrow;
  private int rounds;
  private long workUnits;

  LoopRun(
      TransactionDriver loop,
      Command command,
      Transaction transaction,
      long seed,
      TransactionRunner.Listener listener) {
    super(loop, command, transaction, seed, listener);
    this.loop = loop;
    this.mayOutgrow = loop.large().isEnabled();
  }

  @Override
  void start() {
    long unused = isScript() ? loop.unusedKeys().of(scriptHash()) : 0;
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
    return super.request(segment).setValueBytesMax(VALUE_BYTES_MAX);
  }

  @Override
  boolean holdsReads() {
    if (mayOutgrow
        && (reads().bytes() > loop.services().turnLimits().heldBytes()
            || !reserve(reads().bytes()))) {
      outgrow();
      return false;
    }
    return super.holdsReads();
  }

  @Override
  void evaluate() {
    LoopEvaluation evaluation = new LoopEvaluation(reads(), loop.services(), seed, mayOutgrow);
    Evaluated result = evaluation.evaluate(command, transaction());
    reportTime();
    loop.worked(evaluation.workUnits());
    workUnits += evaluation.workUnits();
    boolean complete = reads().incomplete().isEmpty();
    if (mayOutgrow && (Outgrown.is(result.reply()) || (!complete && tookTooManyRounds()))) {
      outgrow();
    } else if (!complete) {
      advance();
    } else if (reserve(
        reads().bytes()
            + result.changes().values().stream()
                .mapToLong(own -> own.get().getSerializedSize())
                .sum())) {
      commit(result);
    } else {
      failed(TransactionDriver.OUT_OF_MEMORY);
    }
  }

  /**
   * One that has neither queued nor failed is only slow, as on a busy node. If many are, the
   * deadline sheds load.
   */
  @Override
  void timedOut() {
    if (mayOutgrow && wasUnhindered() && !loop.large().hasQueue()) {
      outgrow();
    } else {
      super.timedOut();
    }
  }

  @Override
  void sendChanges(Evaluated evaluated) {
    if (transaction().atomic() || evaluated.changes().size() < reads().segments().size()) {
      super.sendChanges(evaluated);
    } else {
      new SeparateCommits(loop, this, evaluated).run();
    }
  }

  private boolean tookTooManyRounds() {
    TurnLimits limits = loop.services().turnLimits();
    return ++rounds >= limits.rounds() || workUnits > limits.workUnits();
  }

  private void outgrow() {
    loop.large().run(command, transaction(), seed, abandon());
  }

  @Override
  TransactionRun again(TransactionRunner.Listener listener) {
    return new LoopRun(loop, command, transaction(), seed, listener);
  }

  @Override
  public void committed() {
    if (isScript()) {
      noteUnusedKeys();
    }
    if (reads().spansSegments() && loop.crossings().wantsNext()) {
      loop.crossings().add(reads().usedKeys(SAMPLED_KEYS_MAX));
    }
    super.committed();
  }

  private void noteUnusedKeys() {
    List<DatabaseKey> keys = declaredKeys();
    long unused = 0;
    for (int i = 0; i < Math.min(keys.size(), Long.SIZE); i++) {
      unused |= reads().wasUsed(segmentOf(keys.get(i)), keys.get(i)) ? 0 : 1L << i;
    }
    loop.unusedKeys().note(scriptHash(), unused);
  }

  private List<DatabaseKey> declaredKeys() {
    return command.keys().keysOf(transaction().arguments()).stream().map(this::nameOf).toList();
  }

  private boolean isScript() {
    return command.is(CommandFlag.NO_MANDATORY_KEYS);
  }

  private int scriptHash() {
    return Arrays.hashCode(transaction().arguments().get(1));
  }
}
