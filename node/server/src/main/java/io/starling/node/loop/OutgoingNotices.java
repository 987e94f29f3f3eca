package io.starling.node.loop;

import io.netty.buffer.Unpooled;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.wire.NoticeCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** Collects the change notices of one event loop's turn, for each peer. Belongs to that loop. */
final class OutgoingNotices {
  private static final int BATCH_BYTES = 64 << 10;

  private final NodeId self;
  private final LoopContext context;
  private final PeerTransport transport;
  private final Executor endOfTurn;
  private final Map<NodeId, List<ChangeNotice>> byPeer = new LinkedHashMap<>();
  private long bytes;

  OutgoingNotices(NodeId self, LoopContext context, PeerTransport transport, Executor endOfTurn) {
    this.transport = transport;
    this.self = self;
    this.context = context;
    this.endOfTurn = endOfTurn;
  }

  void add(NodeId to, ChangeNotice notice) {
    if (to.equals(self)) {
      context.services().tracking().receive(List.of(notice));
      return;
    }
    if (bytes == 0) {
      endOfTurn.execute(this::flush);
    }
    byPeer.computeIfAbsent(to, _ -> new ArrayList<>()).add(notice);
    bytes += NoticeCodec.length(notice);
    if (bytes > BATCH_BYTES) {
      flush();
    }
  }

  /**
   * Must precede the loop's other messages. The receiver finds the gap that a refused batch leaves.
   */
  void flush() {
    if (bytes > 0) {
      bytes = 0;
      byPeer.forEach((peer, notices) ->
          transport.send(
              peer, PeerKind.CHANGE_NOTICES, Unpooled.wrappedBuffer(NoticeCodec.encode(notices))));
      byPeer.clear();
    }
  }
}
