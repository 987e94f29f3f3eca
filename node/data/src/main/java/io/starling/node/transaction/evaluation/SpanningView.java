package io.starling.node.transaction.evaluation;

import io.starling.node.command.Allowance;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.SegmentView.ScanStep;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.keyspace.Change;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** All segments as one evaluation of a transaction sees them. */
final class SpanningView implements SegmentView {

  private final ReadSet reads;
  private final CommandServices services;
  private final boolean hasOneTime;
  private final RandomGenerator random;

  private final UndoLog undo;
  private final EvaluationBudget budget;
  private final TransactionPages pages;
  private final SpanningHeads heads;
  private final SpanningScans scans;
  private final ReplyGuesses guesses;
  private final List<Effect> effects = new ArrayList<>();
  private ClientContext context = ClientContext.DEFAULT;
  private int onlySegment = Transaction.ANY_SEGMENT;
  private Supplier<byte @Nullable []> firstKey = () -> null;
  private boolean staging;

  /** That of the running command. */
  private long nowMillis;

  /** With the same time and seed, a repeated evaluation asks for the same keys. */
  SpanningView(
      ReadSet reads,
      CommandServices services,
      long seed,
      UndoLog undo,
      EvaluationBudget budget,
      TransactionPages pages) {
    this.reads = reads;
    this.services = services;
    this.nowMillis = reads.nowMillis();
    this.hasOneTime = reads.hasOneTime();
    this.random = new SplittableRandom(seed);
    this.undo = undo;
    this.budget = budget;
    this.pages = pages;
    this.heads = new SpanningHeads(reads, pages, undo, budget, reads.layout());
    this.scans = new SpanningScans(this, reads, heads, budget);
    this.guesses = new ReplyGuesses(reads.guesses());
  }

  /**
   * Evaluates the transaction's request; once for each view.
   *
   * @param export gives the changes of a segment, unless something was guessed
   */
  Evaluated evaluate(
      Command command, Transaction transaction, IntFunction<Supplier<Changes>> export) {
    context = transaction.context();
    onlySegment = transaction.segment();
    firstKey = () -> command.keys().firstKey(transaction.arguments());
    try {
      Reply reply = NestedCommands.EVALUATOR.evaluate(this, command, transaction.arguments());
      if (budget.misses() > 0) {
        return Evaluated.of(reply);
      }
      if (reads.areBackupsFull()
          && CommandTable.runsWritingScript(transaction.arguments())
          && heads.growth() > 0) {
        return Evaluated.of(
            Reply.failure(ErrorCode.OOM, "too many replicas have reached 'maxmemory'"));
      }
      SortedMap<Integer, Supplier<Changes>> changes = new TreeMap<>();
      heads
          .changedSegments()
          .forEach(segment -> changes.put(segment, withTracker(export.apply(segment))));
      return new Evaluated(reply, changes, effects);
    } catch (LimitExceededException exceeded) {
      return Evaluated.of(Reply.failure(exceeded.code(), String.valueOf(exceeded.getMessage())));
    }
  }

  private Supplier<Changes> withTracker(Supplier<Changes> changes) {
    long tracker = context.tracker();
    return tracker == 0 ? changes : () -> changes.get().toBuilder().setTracker(tracker).build();
  }

  SpanningHeads heads() {
    return heads;
  }

  @Override
  public Reply evaluateNested(Command command, SegmentCommand evaluator, List<byte[]> arguments) {
    long missesBefore = budget.misses();
    Reply reply = evaluateOnKnown(command, evaluator, arguments);
    if (budget.misses() > missesBefore) {
      return guesses.replace(command, context.database(), arguments, reply);
    }
    guesses.note(command, reply);
    return reply;
  }

  /** A command that lacks a page answers nil, so that those after it can still name their needs. */
  private Reply evaluateOnKnown(Command command, SegmentCommand evaluator, List<byte[]> arguments) {
    ClientContext caller = context;
    long callerMillis = nowMillis;
    nowMillis = timeOf(command, arguments);
    int savepoint = savepoint();
    long entered = budget.enter(command);
    try {
      return SegmentView.super.evaluateNested(
          command, Objects.requireNonNullElse(scans.evaluatorOf(command), evaluator), arguments);
    } catch (SpanningPages.MissingPageException missing) {
      rollBackTo(savepoint);
      context = caller;
      missing.prefetch(
          Steps.invocation(caller.database(), arguments),
          command.keys().keysOf(arguments).size() > 1);
      return Reply.NIL;
    } finally {
      budget.leave(command, entered);
      release(savepoint);
      nowMillis = callerMillis;
    }
  }

  private long timeOf(Command command, List<byte[]> arguments) {
    byte[] key =
        hasOneTime || !command.accepts(arguments.size())
            ? null
            : command.keys().firstKey(arguments);
    return key == null ? reads.nowMillis() : reads.nowMillisIn(reads.layout().segmentOfKey(key));
  }

  @Override
  public boolean holds(byte[] key) {
    return holdsAllKeys() || reads.layout().segmentOfKey(key) == onlySegment;
  }

  @Override
  public SegmentLayout layout() {
    return reads.layout();
  }

  @Override
  public boolean holdsAllKeys() {
    return onlySegment == Transaction.ANY_SEGMENT || reads.layout().segmentCount() == 1;
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  @Override
  public @Nullable Entry get(Key key) {
    return heads.get(database(), key);
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    return heads.header(database(), key);
  }

  @Override
  public void set(Key key, byte[] value, long expireAtMillis) {
    update(key, value, expireAtMillis, 0);
  }

  @Override
  public void update(Key key, byte[] value, long expireAtMillis, int valueFlags) {
    if (header(key) == null && !staging) {
      notify(EventClass.NEW_KEY, "new", key);
    }
    heads.put(database(), key, new Change(value, expireAtMillis, valueFlags).preview());
  }

  @Override
  public void delete(Key key) {
    if (header(key) != null) {
      heads.put(database(), key, null);
    }
  }

  /** The same as deleting: a segment frees the files that no head names in the end. */
  @Override
  public void detach(Key key) {
    delete(key);
  }

  @Override
  public void flushAll() {
    IntStream.range(0, ClientContext.DATABASES).forEach(heads::flush);
  }

  @Override
  public void flushDatabase() {
    heads.flush(context.database());
  }

  @Override
  public void swapDatabases(int first, int second) {
    if (first != second) {
      heads.swap(first, second);
    }
  }

  @Override
  public KeyStatistics keyStatistics() {
    throw new IllegalStateException("counts across segments belong to SpanningScans");
  }

  @Override
  public ScanStep scan(long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    throw new IllegalStateException("scans across segments belong to SpanningScans");
  }

  /** Hits and misses are counted by primaries only. */
  @Override
  public void countLookup(boolean hit) {}

  @Override
  public @Nullable Reply memoryRefusal() {
    return reads.isOutOfMemory()
        ? Reply.failure(ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.")
        : null;
  }

  @Override
  public Pages pages() {
    return pages;
  }

  @Override
  public ClientContext context() {
    return context;
  }

  @Override
  public void setContext(ClientContext changed) {
    context = changed;
  }

  /** The staging space is that of the segment of the request's first key. */
  @Override
  public void useStaging(boolean on) {
    staging = on;
    heads.stageIn(reads.layout().segmentOfKey(Objects.requireNonNull(firstKey.get())));
  }

  private int database() {
    return staging ? DatabaseMap.STAGING_DATABASE : context.database();
  }

  @Override
  public CommandServices services() {
    return services;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public int featureLevel() {
    return budget.featureLevel();
  }

  @Override
  public void charge(long units) {
    budget.charge(units);
  }

  @Override
  public Allowance allowance() {
    return budget;
  }

  @Override
  public long workUnits() {
    return budget.units();
  }

  @Override
  public int savepoint() {
    return undo.open();
  }

  @Override
  public void release(int savepoint) {
    undo.release(savepoint);
  }

  @Override
  public void rollBackTo(int savepoint) {
    undo.rollBackTo(savepoint);
  }

  @Override
  public void emit(Effect effect) {
    budget.chargeGrowth(
        /* newEntry= */ true,
        switch (effect) {
          case Effect.KeyEvent event -> event.key().length();
          case Effect.Publication it -> (long) it.channel().length + it.message().length;
          case Effect.Block block -> 0;
        });
    undo.append("effects", effects, effect);
  }

  @Override
  public void notify(EventClass eventClass, String event, Key key) {
    if (services.notifies(eventClass)) {
      SegmentView.super.notify(eventClass, event, key);
    }
  }

  @Override
  public List<Effect> effects() {
    return effects;
  }

  @Override
  public boolean isAtDriver() {
    return true;
  }
}
