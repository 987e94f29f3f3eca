package io.starling.node.controlloop;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.chains.CoAccessExchange;
import io.starling.node.control.LoadMonitor;
import io.starling.node.wire.CoAccessCodec;
import io.starling.node.wire.PeerKind;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Drives the {@link CoAccessExchange} on the control thread, and passes its result to the
 * controller.
 */
final class CoAccessService {
  private final NodeParts node;
  private final LoadMonitor load;
  private final CoAccessExchange exchange;

  CoAccessService(NodeParts node, LoadMonitor load) {
    this.node = node;
    this.load = load;
    node.eventLoops()
        .forEach(
            loop -> node.metrics().of(loop).chains().usePatterns(node.settings().keyPatterns()));
    this.exchange =
        new CoAccessExchange(
            node.disk().nodeId(),
            segment -> {
              Configuration known = node.configurations().of(segment);
              return known == null ? List.of() : known.members();
            },
            (to, pairs) ->
                PeerMessages.send(
                    node.transport(), to, PeerKind.CO_ACCESS, CoAccessCodec.encode(pairs)));
  }

  void listen(Executor control) {
    PeerMessages.listen(
        node.transport(),
        PeerKind.CO_ACCESS,
        control,
        (from, bytes) -> exchange.receive(from, CoAccessCodec.decode(bytes), System.nanoTime()));
  }

  /** Called once a second. */
  void run(long nowNanos) {
    exchange.tick(
        node.loops().all().stream().map(loop -> loop.measure().chains()).toList(), nowNanos);
    load.relate(exchange.related());
  }
}
