package io.starling.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.PubSubCodec;
import io.starling.storage.id.NodeId;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the messages of a {@link Broker} between nodes. */
record PubSubLink(PeerTransport transport) {
  private static final Logger LOG = LoggerFactory.getLogger(PubSubLink.class);

  /** Encodes and sends in a later task, when the broker's lock is free. */
  BiConsumer<NodeId, PubSubMessage> senderIn(TaskLoop loop) {
    return (to, message) -> {
      if (!loop.isStopping()) {
        loop.execute(() -> send(to, message));
      }
    };
  }

  /** The protocol repairs a refused message like a lost one. */
  private void send(NodeId to, PubSubMessage message) {
    transport.send(to, PeerKind.PUBSUB, Unpooled.wrappedBuffer(PubSubCodec.encode(message)));
  }

  /** Call this before the transport starts. */
  void start(Broker broker, NodeId self, Membership membership) {
    transport.onMessage(PeerKind.PUBSUB, (kind, from, payload) -> receive(broker, from, payload));
    transport.addListener(
        new PeerListener() {
          @Override
          public void connected(NodeId peer, long incarnation) {
            broker.connected(peer);
          }

          @Override
          public void disconnected(NodeId peer) {
            broker.disconnected(peer);
          }
        });
    broker.start(() ->
        membership.members().stream().map(Member::nodeId).filter(id -> !id.equals(self)).toList());
  }

  private static void receive(Broker broker, NodeId from, ByteBuf payload) {
    PubSubMessage message;
    try {
      message = PubSubCodec.decode(payload.nioBuffer());
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Dropped a pub/sub message from node {}: {}", from, malformed.getMessage());
      return;
    }
    broker.receive(from, message);
  }
}
