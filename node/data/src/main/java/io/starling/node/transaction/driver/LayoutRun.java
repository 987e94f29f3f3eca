package io.starling.node.transaction.driver;

import com.google.protobuf.ByteString;
import io.starling.node.command.Access;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.LayoutChange.Transfer;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.ExportKeys;
import io.starling.node.transaction.proto.TransactionProto.Fetch;
import io.starling.node.transaction.proto.TransactionProto.KeyBatch;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One attempt to change the layout (docs/design/transfers.md#a-transfer). Clients wait for the keys
 * that it moves, so it gives up at the first obstacle.
 */
final class LayoutRun extends LockingRun implements TwoPhaseCommit.Listener {
  private static final Reply ALTERED =
      Reply.failure(ErrorCode.ERR, "the target has received other keys than the source has sent");

  private final TransactionDriver loop;
  private final LayoutChange change;
  private final ByteString encoded;
  private long keys;

  LayoutRun(TransactionDriver loop, LayoutChange change, TransactionRunner.Listener listener) {
    super(
        loop,
        change.before(),
        new Transaction(List.of(), ClientContext.DEFAULT, WriteLevel.QUORUM),
        listener);
    this.loop = loop;
    this.change = change;
    this.encoded = change.next().state().toByteString();
  }

  @Override
  void start() {
    if (loop.services().layouts().get().version() > change.before().version()) {
      abort(Misrouted.STALE);
    } else {
      change.participants().forEach(reads()::of);
      advance();
    }
  }

  @Override
  LockingRun again(TransactionRunner.Listener listener) {
    return new LayoutRun(loop, change, listener);
  }

  /** The source comes last: its keys must not wait for a segment that does not answer. */
  @Override
  List<Integer> nextSegments(List<Integer> incomplete) {
    List<Integer> others = incomplete.stream().filter(segment -> !isSource(segment)).toList();
    return others.isEmpty() ? incomplete : others;
  }

  @Override
  Lock.Builder request(int segment) {
    return Lock.newBuilder()
        .setLarge(true)
        .setWholeSegment(isSource(segment))
        .setNextLayout(encoded)
        .setRelievesSource(change.relievesSource())
        .setStoredVersionMin(change.expectedVersionIn(segment));
  }

  @Override
  boolean holdsReads() {
    Transfer transfer = change.transfer();
    boolean full = transfer != null && reads().of(transfer.target()).isOutOfMemory();
    if (full) {
      abort(Reply.failure(ErrorCode.OOM, LayoutChange.NO_ROOM));
    }
    return !full;
  }

  private boolean isSource(int segment) {
    Transfer transfer = change.transfer();
    return transfer != null && transfer.source() == segment;
  }

  @Override
  void awaitLarge(int segment) {
    abort(LargeLock.REPLY);
  }

  @Override
  void queueAt(int contended) {
    abort(StepStatus.CONFLICT.reply());
  }

  @Override
  int holdMillis() {
    return 3 * HOLD_MILLIS;
  }

  @Override
  void failed(Reply cause) {
    abort(cause);
  }

  @Override
  void locked() {
    Transfer transfer = change.transfer();
    if (transfer == null) {
      commit(List.of());
    } else {
      exportBatch(transfer, 0);
    }
  }

  private void exportBatch(Transfer transfer, int number) {
    if (number > 0) {
      Fetch.Builder renewal = Fetch.newBuilder().setHoldMillis(holdMillis());
      sender().router().submit(sender().read(0, stepIn(0).setFetch(renewal)), ignored -> {});
    }
    ExportKeys.Builder export =
        ExportKeys.newBuilder()
            .setHoldMillis(holdMillis())
            .setBatch(number)
            .setStepBytes(loop.large().stepBytes())
            .setKeys(transfer.keys());
    send(
        sender()
            .write(transfer.source(), stepIn(transfer.source()).setExportKeys(export), Access.EDIT),
        reply -> {
          if (reply instanceof Reply.Bulk(byte[] bytes)) {
            importBatch(transfer, number, Steps.parse(KeyBatch.parser(), bytes));
          } else {
            abort(reply);
          }
        });
  }

  private void importBatch(Transfer transfer, int number, KeyBatch batch) {
    keys += batch.getKeys();
    if (keys == 0 && batch.getLast()) {
      commit(List.of());
      return;
    }
    Step.Builder step =
        stepIn(transfer.target()).setImportKeys(batch.toBuilder().setHoldMillis(holdMillis()));
    send(
        sender()
            .write(transfer.target(), step, change.relievesSource() ? Access.EDIT : Access.GROW),
        reply -> {
          if (!reply.equals(Reply.number(batch.getDigest()))) {
            abort(reply instanceof Reply.Number ? ALTERED : reply);
          } else if (batch.getLast()) {
            commit(List.of(transfer.source(), transfer.target()));
          } else {
            exportBatch(transfer, number + 1);
          }
        });
  }

  private Step.Builder stepIn(int segment) {
    return sender().step(reads().of(segment).grant());
  }

  private void send(SegmentRequest step, Consumer<Reply> then) {
    sender().router().submit(step, reply -> loop.execute(this, () -> then.accept(reply)));
  }

  private void commit(List<Integer> withLog) {
    SortedMap<Integer, Supplier<Changes>> changes = new TreeMap<>();
    for (int segment : reads().segments()) {
      Changes.Builder own = Changes.newBuilder().setLarge(true).setLayout(encoded);
      changes.put(
          segment,
          (withLog.contains(segment) ? own.setLog(Changes.Log.getDefaultInstance()) : own)::build);
    }
    new TwoPhaseCommit(this, sender(), reads(), changes, /* needsMemory= */ false).run(this);
  }

  @Override
  public void committed() {
    loop.services().layouts().learn(change.next());
    finish(Reply.number(keys));
  }

  @Override
  public void aborted(Reply cause) {
    abort(cause);
  }

  @Override
  public void unknown(Reply failure) {
    finish(failure);
  }
}
