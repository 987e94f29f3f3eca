package io.starling.node.transaction.driver;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandServices;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.Workers;
import io.starling.node.transaction.evaluation.ReadSet;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.TransactionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs the transactions of one event loop's clients, and keeps nothing on disk. Its queues are
 * bounded by the connections, each of which has at most one transaction running, and no more fenced
 * reads than its request window allows.
 */
public final class TransactionDriver implements TransactionRunner, RunHost {
  /** No lock is requested after this time. */
  public static final Duration DEADLINE = Duration.ofSeconds(5);

  static final Reply OUT_OF_MEMORY =
      Reply.failure(ErrorCode.BUSY, "other transactions hold too much memory");

  static final Reply INTERNAL_ERROR =
      Reply.failure(ErrorCode.UNKNOWN, "internal error; see the node's log");

  private static final long HELD_BYTES_MAX = 2 * ReadSet.BYTES_MAX;

  /**
   * Evaluations that exceed this are followed by idle ticks, in which the loop renews its leases.
   */
  private static final long TICK_WORK_UNITS = Limits.WORK_UNITS_MAX / 10;

  private record Task(LockingRun run, Runnable action) {}

  private final SegmentRouter router;
  private final CommandServices services;
  private final LongSupplier nanos;
  private final LongSupplier wallMillis;
  private final RandomGenerator random;
  private final long id;
  private final Deque<Task> ready = new ArrayDeque<>();
  private final List<Task> delayed = new ArrayList<>();
  private final TransactionCounters counters = new TransactionCounters();
  private final UnusedKeys unusedKeys = new UnusedKeys();
  private final Reservoir<List<Key>> crossings = new Reservoir<>(32);
  private final LargeRequests large;
  private long attempts;
  private long heldBytes;
  private long workUnits;
  private boolean running;
  private Runnable tickNeeded = () -> {};

  /**
   * @param router must answer in this loop
   * @param random must differ between processes
   */
  public TransactionDriver(
      SegmentRouter router,
      CommandServices services,
      Workers workers,
      LongSupplier nanos,
      LongSupplier wallMillis,
      RandomGenerator random) {
    this.router = router;
    this.services = services;
    this.nanos = nanos;
    this.wallMillis = wallMillis;
    this.random = random;
    this.id = random.nextLong();
    this.large = new LargeRequests(this, workers, random);
  }

  @Override
  public void run(Transaction transaction, Listener listener) {
    List<byte[]> arguments = transaction.arguments();
    Command command = CommandTable.forSegment(arguments);
    if (command == null) {
      command = NestedCommands.EVALUATOR.resolve(arguments);
    }
    if (command == null) {
      listener.finished(CommandErrors.unknownCommand(arguments), List.of());
    } else if (!command.accepts(arguments.size())) {
      listener.finished(CommandErrors.wrongArgumentCount(command), List.of());
    } else {
      counters.started().increment();
      start(command, transaction, listener);
    }
  }

  private void start(Command command, Transaction transaction, Listener listener) {
    if (large.takes(transaction.arguments())) {
      large.run(command, transaction, random.nextLong(), listener);
    } else {
      LoopRun run = new LoopRun(this, command, transaction, random.nextLong(), listener);
      execute(run, run::start);
    }
  }

  /** Runs a request for one segment that its primary has found {@link Outgrown}. */
  public void runLarge(SegmentRequest request, ReplyReceiver receiver) {
    Transaction transaction = Transaction.of(request);
    Command command = Objects.requireNonNull(request.command());
    Listener listener =
        Listener.timing(
            receiver::took,
            (reply, segments) -> {
              // One that has left its segment runs again, with the same watch.
              if (!ForeignKey.is(reply)) {
                transaction.watches().forEach(this::unwatch);
              }
              receiver.receive(reply);
            });
    if (request.context().roams()) {
      start(command, transaction, listener);
    } else {
      large.run(command, transaction, random.nextLong(), listener);
    }
  }

  /**
   * Makes one attempt. The reply is the number of keys that have moved, or else why none has, or
   * UNKNOWN.
   */
  public void changeLayout(LayoutChange change, Consumer<Reply> receiver) {
    LayoutRun run = new LayoutRun(this, change, (reply, segments) -> receiver.accept(reply));
    execute(run, run::start);
  }

  /** Sends one step of the search that must precede a transfer. */
  public void findKeys(int source, FindKeys wanted, Consumer<Reply> receiver) {
    StepSender sender = newAttempt(WriteLevel.QUORUM);
    router.submit(sender.read(source, sender.step(0).setFindKeys(wanted)), receiver::accept);
  }

  private void unwatch(int segment, String token) {
    router.submit(
        new SegmentRequest(
            segment,
            TransactionRequests.unwatch(token),
            Levels.DEFAULT.with(Levels.FollowerRead.OVER)),
        ignored -> {});
  }

  @Override
  public void fenced(List<DatabaseKey> keys, Read read, Listener listener) {
    FencedRun run = new FencedRun(this, keys, read, listener);
    execute(run, run::start);
  }

  @Override
  public void atOneInstant(List<byte[]> command, Listener listener) {
    InstantRun run = new InstantRun(this, command, listener);
    execute(run, run::start);
  }

  /** To be called about every 10 ms. */
  public void tick() {
    workUnits = Math.max(0, workUnits - TICK_WORK_UNITS);
    ready.addAll(delayed);
    delayed.clear();
    large.tick();
    runReady();
  }

  /** Whether {@link #tick} may have anything to do. */
  public boolean hasWork() {
    return workUnits > 0 || !delayed.isEmpty() || !ready.isEmpty() || large.hasWork();
  }

  /** Whether transactions wait for the pause that follows long evaluations. */
  public boolean isPacing() {
    return !ready.isEmpty();
  }

  /** Runs an action now, unless another is running or the loop needs a pause. */
  @Override
  public void execute(LockingRun run, Runnable action) {
    tickNeeded.run();
    ready.add(new Task(run, action));
    runReady();
  }

  @Override
  public void executeAtNextTick(LockingRun run, Runnable action) {
    tickNeeded.run();
    delayed.add(new Task(run, action));
  }

  /** Sets what is called when {@link #hasWork} may become true. */
  public void onTickNeeded(Runnable listener) {
    tickNeeded = listener;
  }

  private void runReady() {
    while (!running && !ready.isEmpty() && workUnits < TICK_WORK_UNITS) {
      Task task = ready.removeFirst();
      running = true;
      try {
        task.action().run();
      } catch (RuntimeException bug) {
        task.run().abort(INTERNAL_ERROR);
        throw bug;
      } finally {
        running = false;
      }
    }
  }

  @Override
  public StepSender newAttempt(WriteLevel level) {
    return new StepSender(router, new TransactionId(id, ++attempts), level);
  }

  @Override
  public boolean reserve(long moreBytes) {
    heldBytes += moreBytes;
    return heldBytes <= HELD_BYTES_MAX;
  }

  void worked(long units) {
    workUnits += units;
  }

  @Override
  public CommandServices services() {
    return services;
  }

  @Override
  public long nanos() {
    return nanos.getAsLong();
  }

  @Override
  public long wallMillis() {
    return wallMillis.getAsLong();
  }

  @Override
  public TransactionCounters counters() {
    return counters;
  }

  public SegmentRouter router() {
    return router;
  }

  LargeRequests large() {
    return large;
  }

  void needTick() {
    tickNeeded.run();
  }

  /** The keys of committed transactions across segments. */
  public Reservoir<List<Key>> crossings() {
    return crossings;
  }

  UnusedKeys unusedKeys() {
    return unusedKeys;
  }
}
