package io.starling.node.server;

import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.controlloop.PeerMessages;
import io.starling.node.loop.NodeClock;
import io.starling.node.ping.Pings;
import io.starling.node.replication.protocol.Now;
import io.starling.node.wire.PingCodec;
import io.starling.storage.id.NodeId;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link Pings} on the event loops, whose delays they measure, and reports a wrong clock. */
final class PingService {
  private static final Logger LOG = LoggerFactory.getLogger(PingService.class);

  private final NodeParts parts;
  private volatile long offsetMillis;

  PingService(NodeParts parts) {
    this.parts = parts;
  }

  static Pings newPings(NodeId self, NodeClock clock, PeerTransport transport) {
    return new Pings(
        self,
        clock.clusterTime(),
        (to, message) ->
            PeerMessages.send(transport, to, MessageKind.PING, PingCodec.encode(message)));
  }

  /** Call it before the first connection. The timer ends with the event loops. */
  void start() {
    Pings pings = parts.pings();
    PeerMessages.listen(
        parts.transport(),
        MessageKind.PING,
        Runnable::run,
        (from, bytes) -> pings.receive(from, PingCodec.decode(bytes), parts.clock().ownNow()));
    parts
        .transport()
        .addListener(
            new PeerListener() {
              @Override
              public void connected(NodeId peer, long incarnation) {
                pings.connected(peer, parts.clock().ownNow());
              }

              @Override
              public void disconnected(NodeId peer) {}
            });
    // A node that has joined is connected to its seed already.
    parts
        .transport()
        .connectedPeers()
        .forEach(peer -> pings.connected(peer, parts.clock().ownNow()));
    long millis = Pings.INTERVAL.toMillis();
    parts
        .eventLoops()
        .iterator()
        .next()
        .scheduleWithFixedDelay(this::tick, millis, millis, TimeUnit.MILLISECONDS);
  }

  void registerGauges() {
    parts
        .metrics()
        .gauge(
            "clock.offset.seconds",
            "By how much this node's clock is ahead of a majority that outvotes it; otherwise 0.",
            () -> offsetMillis / 1e3);
  }

  private void tick() {
    Now own = parts.clock().ownNow();
    parts.pings().tick(parts.liveNodes(), own);
    long offset =
        own.wallMillis()
            - parts.clock().clusterTime().wallMillis(own.monotonicNanos(), own.wallMillis());
    if (offset != 0 && offsetMillis == 0) {
      LOG.warn(
          "This machine's clock is {} s {} the majority's; keys expire by the majority's time until"
              + " it is corrected",
          Math.abs(offset) / 1e3,
          offset > 0 ? "ahead of" : "behind");
    } else if (offset == 0 && offsetMillis != 0) {
      LOG.info("No majority contradicts this machine's clock any more; keys expire by it again");
    }
    offsetMillis = offset;
  }
}
