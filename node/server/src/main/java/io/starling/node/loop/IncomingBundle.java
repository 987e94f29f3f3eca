package io.starling.node.loop;

import io.netty.buffer.ByteBuf;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.wire.bundle.BundleReader;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the messages of one bundle to their event loops, in batches. */
final class IncomingBundle implements BundleReader.Receiver {
  private static final ThreadLocal<BundleReader> READER =
      ThreadLocal.withInitial(BundleReader::new);

  private final List<NodeLoop> loops;
  private final NodeId from;

  /** By loop. */
  private final @Nullable PeerBatch[] batches;

  private IncomingBundle(List<NodeLoop> loops, NodeId from) {
    this.loops = loops;
    this.from = from;
    this.batches = new PeerBatch[loops.size()];
  }

  /** Throws {@link IllegalArgumentException} if the bundle is malformed. */
  static void deliver(NodeLoops loops, NodeId from, ByteBuf payload) {
    IncomingBundle bundle = new IncomingBundle(loops.all(), from);
    try {
      READER.get().read(payload, bundle);
    } finally {
      for (int loop = 0; loop < bundle.batches.length; loop++) {
        bundle.send(loop);
      }
    }
  }

  @Override
  public void receive(ReplicaMessage message) {
    batchOf(message.segment() % batches.length).add(message);
  }

  @Override
  public void receive(ForwardMessage message) {
    batchOf(NodeLoops.loopOf(message, batches.length)).add(message);
  }

  @Override
  public void receive(ForwardedRun forwarded) {
    for (int loop = 0; loop < batches.length; loop++) {
      long requests =
          batches.length == 1
              ? forwarded.run().all()
              : forwarded.run().ofLoop(loop, batches.length);
      if (requests != 0) {
        batchOf(loop).add(forwarded, requests);
      }
    }
  }

  private PeerBatch batchOf(int loop) {
    PeerBatch batch = batches[loop];
    if (batch == null || batch.steps() >= Inbox.INPUTS_MAX) {
      send(loop);
      batch = new PeerBatch(loops.get(loop), from);
      batches[loop] = batch;
    }
    return batch;
  }

  private void send(int index) {
    PeerBatch batch = batches[index];
    if (batch != null) {
      NodeLoop loop = loops.get(index);
      loop.run(() -> loop.receive(batch));
    }
  }
}
