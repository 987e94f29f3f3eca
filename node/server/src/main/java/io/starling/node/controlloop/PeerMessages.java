package io.starling.node.controlloop;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.starling.gossip.transport.PeerTransport;
import io.starling.storage.id.NodeId;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries control-plane messages between the transport and the control thread. */
public final class PeerMessages {
  private static final Logger LOG = LoggerFactory.getLogger(PeerMessages.class);

  private PeerMessages() {}

  /** Sends a message or drops it: every control protocol repeats what is not answered. */
  public static void send(PeerTransport transport, NodeId to, int kind, byte[] bytes) {
    boolean _ = transport.send(to, kind, (ByteBuf out) -> out.writeBytes(bytes));
  }

  /**
   * @param handler runs on the executor; throws IllegalArgumentException for a malformed message
   */
  public static void listen(
      PeerTransport transport, int kind, Executor executor, BiConsumer<NodeId, byte[]> handler) {
    transport.onMessage(
        kind,
        (_, from, payload) -> {
          byte[] bytes = ByteBufUtil.getBytes(payload);
          executor.execute(() -> {
            try {
              handler.accept(from, bytes);
            } catch (IllegalArgumentException malformed) {
              LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
            }
          });
        });
  }
}
