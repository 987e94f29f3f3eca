package io.starling.node.loop;

import io.netty.buffer.ByteBuf;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.wire.bundle.BundleFormat;
import io.starling.node.wire.bundle.BundleReader;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes the messages of one bundle to their event loops, with one task for each other loop. */
final class IncomingBundle implements BundleReader.Receiver {
  private static final ThreadLocal<byte[]> BUFFER =
      ThreadLocal.withInitial(() -> new byte[BundleFormat.BYTES_MAX]);

  private final NodeLoops loops;
  private final NodeId from;
  private final Map<NodeLoop, List<Runnable>> forOtherLoops = new LinkedHashMap<>();

  private IncomingBundle(NodeLoops loops, NodeId from) {
    this.loops = loops;
    this.from = from;
  }

  /** Throws {@link IllegalArgumentException} if the bundle is malformed. */
  static void deliver(NodeLoops loops, NodeId from, ByteBuf payload) {
    int length = payload.readableBytes();
    if (length > BundleFormat.BYTES_MAX) {
      throw new IllegalArgumentException("bundle of " + length + " bytes exceeds the limit");
    }
    byte[] bytes = BUFFER.get();
    payload.readBytes(bytes, 0, length);
    IncomingBundle bundle = new IncomingBundle(loops, from);
    BundleReader.read(bytes, length, bundle);
    bundle.forOtherLoops.forEach((loop, steps) -> loop.run(() -> steps.forEach(Runnable::run)));
  }

  @Override
  public void receive(ReplicaMessage message) {
    NodeLoop loop = loops.of(message.segment());
    if (loop.isCurrent()) {
      loop.receive(from, message);
    } else {
      defer(loop, () -> loop.receive(from, message));
    }
  }

  @Override
  public void receive(ForwardMessage message) {
    NodeLoop loop = loops.loopFor(message);
    if (loop.isCurrent()) {
      loop.receive(from, message);
    } else {
      defer(loop, () -> loop.receive(from, message));
    }
  }

  private void defer(NodeLoop loop, Runnable step) {
    forOtherLoops.computeIfAbsent(loop, unused -> new ArrayList<>()).add(step);
  }
}
