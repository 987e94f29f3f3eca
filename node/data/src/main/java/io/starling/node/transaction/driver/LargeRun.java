package io.starling.node.transaction.driver;

import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandServices;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.WorkerSettings;
import io.starling.node.transaction.evaluation.Evaluated;
import io.starling.node.transaction.evaluation.LargeEvaluation;
import io.starling.node.transaction.evaluation.ReadSet;
import io.starling.node.transaction.evaluation.SegmentReads;
import io.starling.node.transaction.proto.TransactionProto.Fetch;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A large request on its worker (docs/design/large-requests.md). Locking and committing are driven
 * by replies, as on an event loop. The evaluation is a blocking task, which waits for them.
 */
final class LargeRun extends TransactionRun implements LargeEvaluation.Host {
  private static final int HOLD_FACTOR = 3;
  private static final long RENEWAL_NANOS = Duration.ofMillis(HOLD_MILLIS / 2).toNanos();

  /** Bounds the steps and replies that are on the heap together. */
  private static final int SEGMENTS_AT_ONCE = 8;

  private static final int STAGE_STEPS_AT_ONCE = 4;

  /** Longer values are fetched only if a command reads them. */
  private static final int VALUE_BYTES_MAX = 256;

  private static final int LOST_ATTEMPTS_MAX = 16;

  /** Ends an evaluation whose run has ended, or whose reads have become void. */
  private static final class Interruption extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Interruption() {
      super(null, null, false, false);
    }
  }

  private final WorkerHost host;
  private final WorkerSettings settings;
  private ReadSet.Basis basis = reads().basis();
  private StageSteps staged = new StageSteps(Access.EDIT);
  private boolean evaluating;
  private boolean readsAreComplete;
  private boolean interrupted;
  private long readBytes;
  private long renewedNanos;
  private long progressNanos;
  private long progressAtFailure;
  private int guessed;
  private int lostAttempts;

  /** The Stage steps of one evaluation. */
  private static final class StageSteps {
    private final Access access;
    private int unanswered;
    private @Nullable Reply failure;

    StageSteps(Access access) {
      this.access = access;
    }

    void answered(Reply reply) {
      unanswered--;
      if (failure == null && !StepStatus.OK.is(reply)) {
        failure = reply;
      }
    }
  }

  LargeRun(
      WorkerHost host,
      WorkerSettings settings,
      Command command,
      Transaction transaction,
      long seed,
      TransactionRunner.Listener listener) {
    super(host, command, transaction, seed, listener);
    this.host = host;
    this.settings = settings;
  }

  @Override
  void start() {
    renewedNanos = host.nanos();
    progressNanos = renewedNanos;
    command.keys().forEach(transaction().arguments(), key -> declare(nameOf(key)));
    transaction().watches().keySet().forEach(reads()::of);
    if (transaction().segment() != Transaction.ANY_SEGMENT) {
      reads().of(transaction().segment());
    }
    renewAtTicks();
    advance();
  }

  private void declare(DatabaseKey key) {
    reads().of(segmentOf(key)).needHead(key);
  }

  @Override
  TransactionRun again(TransactionRunner.Listener listener) {
    return new LargeRun(host, settings, command, transaction(), seed, listener);
  }

  @Override
  Lock.Builder request(int segment) {
    SegmentReads known = reads().of(segment);
    if (known.lockedBytes() > settings.lockedBytes()) {
      known.needWhole();
    }
    return super.request(segment).setLarge(true).setValueBytesMax(VALUE_BYTES_MAX);
  }

  @Override
  List<Integer> nextSegments(List<Integer> incomplete) {
    return incomplete.stream().sorted().limit(SEGMENTS_AT_ONCE).toList();
  }

  @Override
  boolean isLarge() {
    return true;
  }

  @Override
  int holdMillis() {
    return HOLD_FACTOR * super.holdMillis();
  }

  /** Its failures are bounded instead. */
  @Override
  Duration deadline() {
    return Duration.ofDays(1);
  }

  /** Gives up if it has made no progress for too long, or keeps losing its work. */
  @Override
  void failed(Reply cause) {
    readsAreComplete = false;
    lostAttempts += progressAtFailure == progressNanos ? 0 : 1;
    progressAtFailure = progressNanos;
    if (lostAttempts > LOST_ATTEMPTS_MAX
        || host.nanos() - progressNanos > host.services().limits().lockTimeout().toNanos()) {
      host.counters().timeouts().increment();
      abort(
          Reply.failure(
              ErrorCode.TRYAGAIN,
              "the large request could not get or keep its locks; nothing was changed"));
    } else {
      super.failed(cause);
    }
  }

  @Override
  boolean holdsReads() {
    readBytes = reads().bytes();
    try {
      return cover(0);
    } catch (LimitExceededException tooMuch) {
      abort(Reply.failure(tooMuch.code(), String.valueOf(tooMuch.getMessage())));
      return false;
    }
  }

  /** If its share cannot grow, this run ends, and another one queues for more without any lock. */
  private boolean cover(long evaluationBytes) {
    long needed = settings.baseBytes() + readBytes + evaluationBytes;
    if (host.memory().covers(needed)) {
      return true;
    }
    host.counters().retries().increment();
    TransactionRun next = again(abandon());
    // The next task runs when the evaluation has let go of its memory.
    worker()
        .execute(() ->
            host.memory()
                .acquire(
                    needed + needed / 2,
                    () -> worker().execute(() -> host.execute(next, next::start))));
    return false;
  }

  @Override
  void evaluate() {
    readsAreComplete = true;
    progressNanos = host.nanos();
    if (!evaluating) {
      evaluating = true;
      worker().runBlocking(() -> host.execute(this, this::evaluateAndCommit));
    }
  }

  private void evaluateAndCommit() {
    Evaluated result = null;
    while (result == null && awaitReads()) {
      result = evaluateOnce();
    }
    evaluating = false;
    if (result != null) {
      commit(result);
    }
  }

  /** False if the run has ended. */
  private boolean awaitReads() {
    worker().await(() -> readsAreComplete || isFinished());
    return !isFinished();
  }

  /** Null if it has to be repeated. */
  private @Nullable Evaluated evaluateOnce() {
    CommandServices services = host.services();
    services.scriptStatistics().discard();
    basis = reads().basis();
    staged = new StageSteps(Access.EDIT);
    LargeEvaluation evaluation = new LargeEvaluation(reads(), this, seed, guessed, interrupted);
    interrupted = false;
    long began = services.coordinating();
    try {
      Evaluated result = evaluation.evaluate(command, transaction());
      if (evaluation.hasGuessed()) {
        guessed++;
        readsAreComplete = false;
        advance();
        return null;
      }
      awaitStaged(0);
      return result;
    } catch (Interruption e) {
      interrupted = true;
      return null;
    } finally {
      services.coordinated(reads().segments(), evaluation.workUnits(), began);
      reportTime();
    }
  }

  @Override
  public Worker worker() {
    return host.worker();
  }

  @Override
  public WorkerSettings settings() {
    return settings;
  }

  @Override
  public void completeReads() {
    readsAreComplete = false;
    advance();
    if (!awaitReads() || !reads().basis().equals(basis)) {
      throw new Interruption();
    }
  }

  @Override
  public List<Page> fetch(int segment, List<Page> names) {
    List<Reply> replies = new ArrayList<>(1);
    sender().router().submit(fetchStep(segment, names), replies::add);
    worker().await(() -> !replies.isEmpty());
    if (replies.getFirst() instanceof Reply.Bulk(byte[] bytes)) {
      progressNanos = host.nanos();
      return Steps.parse(Locked.parser(), bytes).getPagesList();
    }
    failed(replies.getFirst());
    throw new Interruption();
  }

  private SegmentRequest fetchStep(int segment, List<Page> names) {
    Fetch.Builder fetch = Fetch.newBuilder().setHoldMillis(holdMillis()).addAllPages(names);
    return sender().read(segment, sender().step(reads().of(segment).grant()).setFetch(fetch));
  }

  @Override
  public void beginStaging(boolean grows) {
    staged = new StageSteps(grows && command.is(CommandFlag.DENYOOM) ? Access.GROW : Access.EDIT);
  }

  @Override
  public void stage(int segment, int file, List<Page> pages) {
    awaitStaged(STAGE_STEPS_AT_ONCE - 1);
    Stage.Builder stage =
        Stage.newBuilder().setHoldMillis(holdMillis()).setFile(file).addAllPages(pages);
    Step.Builder step = sender().step(reads().of(segment).grant()).setStage(stage);
    staged.unanswered++;
    sender().router().submit(sender().write(segment, step, staged.access), staged::answered);
    keepAlive();
  }

  private void awaitStaged(int unansweredMax) {
    worker().await(() -> staged.unanswered <= unansweredMax);
    Reply failure = staged.failure;
    if (failure != null) {
      failed(failure);
      throw new Interruption();
    }
    progressNanos = host.nanos();
  }

  private void renewAtTicks() {
    keepAlive();
    host.executeAtNextTick(this, this::renewAtTicks);
  }

  /** A lock that is lost shows at the next step that needs it. */
  @Override
  public void keepAlive() {
    if (host.nanos() - renewedNanos >= RENEWAL_NANOS) {
      renewedNanos = host.nanos();
      for (int segment : reads().segments()) {
        if (reads().of(segment).grant() != 0) {
          sender().router().submit(fetchStep(segment, List.of()), ignored -> {});
        }
      }
    }
  }

  @Override
  public void needMemory(long bytes) {
    if (!cover(bytes)) {
      throw new Interruption();
    }
  }

  @Override
  public void checkMemory(long bytes) {
    host.memory().check(bytes);
  }

  @Override
  public boolean trySpareMemory(long bytes) {
    return host.memory().trySpare(bytes);
  }

  @Override
  public void committed() {
    if (!ForeignKey.is(reply())) {
      worker().inLoop(host.services().scriptStatistics()::flush);
    }
    super.committed();
  }
}
