package io.starling.node.server;

import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.controlloop.PeerMessages;
import io.starling.node.loop.NodeClock;
import io.starling.node.ping.ClockReport;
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
  private final DistrustWriter writer;
  private volatile ClockReport reported;

  PingService(NodeParts parts) {
    this.parts = parts;
    this.writer =
        new DistrustWriter(
            new DistrustFile(parts.settings().data().directory()),
            parts.clock().clusterTime()::distrust);
    this.reported = parts.pings().clock(parts.clock().ownNow());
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
    if (!reported.trusted()) {
      log(reported);
    }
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

  /** Stores the latest verdict on the clock, unless the disk is slow. */
  void stop() {
    writer.close();
  }

  void registerGauges() {
    parts
        .metrics()
        .gauge(
            "clock.offset.seconds",
            "By how much this node's clock is ahead of the time that it uses instead, or of a node"
                + " that disagrees while there is no majority; otherwise 0.",
            () -> reported.offsetMillis() / 1e3);
    parts
        .metrics()
        .gauge(
            "clock.distrusted",
            "1 while this node does not use its own clock.",
            () -> reported.trusted() ? 0 : 1);
  }

  private void tick() {
    Now own = parts.clock().ownNow();
    parts.pings().tick(parts.liveNodes(), own);
    writer.update();
    ClockReport report = parts.pings().clock(own);
    if (report.trusted() != reported.trusted() || report.isDisputed() != reported.isDisputed()) {
      log(report);
    }
    reported = report;
  }

  private void log(ClockReport report) {
    double seconds = Math.abs(report.offsetMillis()) / 1e3;
    String side = report.offsetMillis() > 0 ? "ahead of" : "behind";
    if (!report.trusted()) {
      LOG.warn(
          "This machine's clock is {} s {} the cluster's time; keys do not expire by it until it"
              + " agrees with another node's",
          seconds,
          side);
    } else if (report.isDisputed()) {
      LOG.warn(
          "This machine's clock is {} s {} another node's, and no majority decides; keys expire by"
              + " this one. Check both clocks",
          seconds,
          side);
    } else if (reported.trusted()) {
      LOG.info("This machine's clock is no longer disputed by the nodes that answer");
    } else {
      LOG.info("This machine's clock agrees with the cluster's time; keys expire by it again");
    }
  }
}
