package io.starling.node.transaction.evaluation;

import io.starling.node.command.Command;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Outgrown;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.storage.entry.Entry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One evaluation of a transaction on an event loop. What has not been read yet is guessed and noted
 * in the {@link ReadSet}; such an evaluation is discarded and repeated.
 */
public final class LoopEvaluation {
  private final ReadSet reads;
  private final CommandServices services;
  private final LoopBudget budget;
  private final SpanningPages pages;
  private final SpanningView view;

  /**
   * @param mayOutgrow whether the reply is {@link Outgrown} beyond the limits of a turn
   */
  public LoopEvaluation(ReadSet reads, CommandServices services, long seed, boolean mayOutgrow) {
    UndoLog undo = new UndoLog(Long.MAX_VALUE);
    this.reads = reads;
    this.services = services;
    this.budget = new LoopBudget(services, mayOutgrow);
    this.pages = new SpanningPages(reads, undo, budget, services.pageBytes());
    this.view = new SpanningView(reads, services, seed, undo, budget, pages);
  }

  /** The result is valid only if the read set is complete afterwards. */
  public Evaluated evaluate(Command command, Transaction transaction) {
    long began = services.coordinating();
    boolean repeated = true;
    try {
      Evaluated result = view.evaluate(command, transaction, this::export);
      repeated = !reads.incomplete().isEmpty() || Outgrown.is(result.reply());
      return result;
    } finally {
      if (repeated) {
        services.scriptStatistics().discard();
      }
      services.coordinated(reads.segments(), workUnits(), began);
    }
  }

  public long workUnits() {
    return budget.units();
  }

  private Supplier<Changes> export(int segment) {
    SpanningHeads heads = view.heads();
    Changes.Builder changes = Changes.newBuilder().addAllDatabases(heads.databaseChanges());
    heads.export(segment, false, (name, head) -> changes.addKeys(exportKey(segment, name, head)));
    heads.export(
        segment, true, (name, head) -> changes.addKeysAfterFlush(exportKey(segment, name, head)));
    Changes built = changes.build();
    WriteLimit.check(built, budget);
    return () -> built;
  }

  private KeyChange exportKey(int segment, DatabaseKey name, @Nullable Entry head) {
    budget.charge(1);
    KeyChange.Builder change = KeyChange.newBuilder().setName(Steps.encode(name));
    if (head != null) {
      pages.exportHead(segment, head, change);
    }
    return change.build();
  }
}
