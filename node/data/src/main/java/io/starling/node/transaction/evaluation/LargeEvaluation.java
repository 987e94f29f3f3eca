package io.starling.node.transaction.evaluation;

import io.starling.node.command.Command;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.WorkerSettings;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Page;
import java.util.List;
import java.util.function.Supplier;

/** One evaluation of a large request on a worker, and the staging of its changes. */
public final class LargeEvaluation {
  private static final long UNDO_WEIGHT_MAX = 16_384;
  private static final int WAITS_SHIFT_MAX = 40;
  private static final int ENCODED_CHANGE_BYTES_MAX = 1 << 10;

  /** The run. Its methods may throw to end the evaluation, and some wait for segments. */
  public interface Host {
    Worker worker();

    WorkerSettings settings();

    /** Waits until all that the read set needs is locked and read. */
    void completeReads();

    /** Waits for the first of some pages, at least one. */
    List<Page> fetch(int segment, List<Page> names);

    /** Tells whether the changes add data. It precedes all calls of {@link #stage}. */
    void beginStaging(boolean grows);

    /** Adds pages to a staged file. It waits only while too many steps are unanswered. */
    void stage(int segment, int file, List<Page> pages);

    /** The evaluation makes progress. */
    void keepAlive();

    /** The evaluation now holds so many bytes. */
    void needMemory(long bytes);

    /** Refuses an amount that the budget could never hold. */
    void checkMemory(long bytes);

    /** Whether the scratch may take so many bytes in all. */
    boolean trySpareMemory(long bytes);
  }

  private final Host host;
  private final WorkerBudget budget;
  private final WorkerPages pages;
  private final SpanningView view;
  private boolean staging;

  /**
   * @param guessedBefore how many evaluations of the request have guessed
   * @param interrupted whether the last one lost its work in a wait, as when keys keep expiring.
   *     This one then guesses at once
   */
  public LargeEvaluation(
      ReadSet reads, Host host, long seed, int guessedBefore, boolean interrupted) {
    UndoLog undo = new UndoLog(UNDO_WEIGHT_MAX);
    int shift = reads.forbidsGuesses() ? WAITS_SHIFT_MAX : 2 * guessedBefore;
    long waits = (long) host.settings().firstWaits() << Math.min(WAITS_SHIFT_MAX, shift);
    this.host = host;
    this.budget =
        new WorkerBudget(
            host,
            interrupted && !reads.forbidsGuesses() ? Long.MIN_VALUE : waits,
            reads.keyCount());
    this.pages = new WorkerPages(host, undo, budget);
    this.view = new SpanningView(reads, host.worker().services(), seed, undo, budget, pages);
  }

  /** The result is void if the evaluation {@linkplain #hasGuessed has guessed}. */
  public Evaluated evaluate(Command command, Transaction transaction) {
    try {
      return view.evaluate(command, transaction, this::export);
    } finally {
      pages.close();
    }
  }

  private Supplier<Changes> export(int segment) {
    if (!staging) {
      staging = true;
      host.beginStaging(view.heads().growth() > 0);
    }
    Changes changes = new SegmentExport(host, view.heads(), pages, segment).run();
    long count =
        (long) changes.getKeysCount() + changes.getKeysAfterFlushCount() + changes.getPagesCount();
    if (changes.getSerializedSize() > count * ENCODED_CHANGE_BYTES_MAX) {
      // It has few objects, and encoding would copy its long values.
      return () -> changes;
    }
    budget.keep(changes.getSerializedSize());
    byte[] encoded = changes.toByteArray();
    return () -> Steps.parse(Changes.parser(), encoded);
  }

  public boolean hasGuessed() {
    return budget.misses() > 0;
  }

  public long workUnits() {
    return budget.units();
  }
}
