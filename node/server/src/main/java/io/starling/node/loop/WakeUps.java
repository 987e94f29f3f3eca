package io.starling.node.loop;

import io.netty.buffer.Unpooled;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.WakeUpCodec;
import io.starling.storage.id.NodeId;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries wake-ups from primaries to the nodes of blocked clients, at most once. Any thread. */
public final class WakeUps {
  private static final Logger LOG = LoggerFactory.getLogger(WakeUps.class);

  private final NodeId self;
  private final PeerTransport transport;
  private volatile LongConsumer local = number -> {};

  public WakeUps(NodeId self, PeerTransport transport) {
    this.self = self;
    this.transport = transport;
  }

  /** Says who gets the numbers of this node's waiters; before the transport starts. */
  public void deliverTo(LongConsumer receiver) {
    local = receiver;
    transport.onMessage(
        PeerKind.WAKE_UP,
        (kind, from, payload) -> {
          try {
            receiver.accept(WakeUpCodec.decode(payload.nioBuffer()));
          } catch (IllegalArgumentException malformed) {
            LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
          }
        });
  }

  void send(WaiterId waiter) {
    if (waiter.node().equals(self)) {
      local.accept(waiter.number());
    } else {
      boolean _ =
          transport.send(
              waiter.node(),
              PeerKind.WAKE_UP,
              Unpooled.wrappedBuffer(WakeUpCodec.encode(waiter.number())));
    }
  }
}
