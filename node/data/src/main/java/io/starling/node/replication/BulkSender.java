package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.stream.FrameCodec;
import io.starling.antientropy.sync.BulkSource;
import io.starling.antientropy.sync.SyncChannel;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.BulkRequest;
import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.antientropy.sync.SyncOutcome;
import io.starling.antientropy.sync.SyncOutput;
import io.starling.antientropy.sync.SyncSettings;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a member's copy to the learners that ask for it, one transfer for each. A primary and a
 * backup do this alike.
 */
final class BulkSender {
  private record Transfer(BulkRequest request, BulkSource source, long startByNanos) {}

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final TreeMap<NodeId, Transfer> transfers = new TreeMap<>();

  BulkSender(ReplicaState replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
  }

  void receive(NodeId learner, SyncMessage message) {
    Transfer transfer = transfers.get(learner);
    if (transfer == null || transfer.request().syncId() != message.syncId()) {
      if (message instanceof BulkRequest request) {
        accept(learner, request);
      }
    } else if (message instanceof SyncFrameReceived) {
      Runnable next = () -> transfer.source().received(message, context.nanos());
      context.moveBudget().goOn(() -> replica.damage().tryRun(next), context.nanos());
    } else {
      transfer.source().received(message, context.nanos());
    }
  }

  private void accept(NodeId learner, BulkRequest request) {
    cancel(learner);
    Output output = new Output(learner);
    SegmentCopy copy = replica.copy();
    if (copy == null
        || !replica.isMember()
        || (!replica.isPrimary() && !context.moveBudget().mayAccept())
        || replica.order().isIncomplete()
        || replica.damage().exists()) {
      output.send(new SyncAbort(request.syncId(), SyncFailure.CANCELLED));
      return;
    }
    SyncSettings settings = context.settings().sync();
    BulkSource source =
        new BulkSource(
            new SyncChannel(request.syncId(), settings, output),
            copy,
            this::offload,
            context.moveBudget()::frameBytesMax,
            context.distanceNanos(learner));
    transfers.put(
        learner, new Transfer(request, source, context.nanos() + settings.waitNanos() / 4));
    tick();
  }

  private void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    context.output().offload(work, failure -> replica.damage().tryRun(() -> then.accept(failure)));
  }

  void tick() {
    if (transfers.isEmpty()) {
      return;
    }
    for (Transfer transfer : List.copyOf(transfers.values())) {
      if (hasReached(transfer.request().marker())
          || context.nanos() - transfer.startByNanos() >= 0) {
        transfer.source().start(context.nanos());
      }
      transfer.source().tick(context.nanos());
    }
  }

  /** A backup that lags would leave differences, which the primary's loop has to repair. */
  private boolean hasReached(Version marker) {
    Version position = replica.order().position();
    return replica.isPrimary()
        || (position != null && !marker.isAfter(position) && !replica.ownCopy().isPurging());
  }

  boolean hasWork() {
    return !transfers.isEmpty();
  }

  void cancel(NodeId learner) {
    Transfer transfer = transfers.get(learner);
    if (transfer != null) {
      transfer.source().cancel();
    }
  }

  /** The epoch is over, or the copy was replaced. */
  void end() {
    List.copyOf(transfers.keySet()).forEach(this::cancel);
  }

  private final class Output implements SyncOutput {
    private final NodeId learner;

    Output(NodeId learner) {
      this.learner = learner;
    }

    @Override
    public void send(SyncMessage message) {
      if (message instanceof SyncFrame frame) {
        context.moveBudget().spend(FrameCodec.expandedLength(frame.bytes()), context.nanos());
      }
      context.output().send(learner, replica.syncMessage(message));
    }

    @Override
    public void finished(SyncOutcome outcome) {
      transfers.remove(learner);
    }
  }
}
