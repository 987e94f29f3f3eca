package io.starling.node.loop;

import io.netty.buffer.ByteBuf;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.level.NodeLevel;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.bundle.BundleWriter;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The bundles that one event loop fills during a turn, one for each peer. Belongs to that loop.
 *
 * <p>A bundle that the transport refuses is lost without its senders knowing. None is opened on a
 * congested link, where they need to know.
 */
final class OutgoingBundles {
  /** Further peers of a turn get single messages. */
  static final int OPEN_MAX = 16;

  private final PeerTransport transport;
  private final Executor endOfTurn;
  private final NodeLevel level;
  private final Runnable beforeOutput;
  private final List<NodeId> peers = new ArrayList<>();

  /** By position in {@link #peers}. Those beyond it are empty and kept for reuse. */
  private final List<BundleWriter> writers = new ArrayList<>();

  private final Runnable flushAll = this::flushAll;
  private boolean scheduled;

  OutgoingBundles(
      PeerTransport transport, Executor endOfTurn, NodeLevel level, Runnable beforeOutput) {
    this.beforeOutput = beforeOutput;
    this.transport = transport;
    this.endOfTurn = endOfTurn;
    this.level = level;
  }

  /** A bundle with room for one message; null if the message must be sent on its own. */
  @Nullable BundleWriter to(NodeId peer) {
    int index = indexOf(peer);
    if (index >= 0) {
      if (!writers.get(index).isFull()) {
        return writers.get(index);
      }
      close(index);
    }
    return open(peer);
  }

  /** Sends what is waiting for a peer, so that the next message does not overtake it. */
  void flush(NodeId peer) {
    int index = indexOf(peer);
    if (index >= 0) {
      close(index);
    }
  }

  private int indexOf(NodeId peer) {
    int index = peers.size() - 1;
    while (index >= 0 && !peers.get(index).equals(peer)) {
      index--;
    }
    return index;
  }

  private @Nullable BundleWriter open(NodeId peer) {
    if (peers.size() == OPEN_MAX || !level.hasDataTypes() || !transport.isUncongested(peer)) {
      return null;
    }
    if (!scheduled) {
      endOfTurn.execute(flushAll);
      scheduled = true;
    }
    if (writers.size() == peers.size()) {
      writers.add(new BundleWriter(level::current));
    }
    peers.add(peer);
    return writers.get(peers.size() - 1);
  }

  private void flushAll() {
    scheduled = false;
    while (!peers.isEmpty()) {
      close(0);
    }
  }

  private void close(int index) {
    beforeOutput.run();
    NodeId peer = peers.remove(index);
    BundleWriter writer = writers.remove(index);
    if (writer.length() > 0) {
      boolean _ =
          transport.send(
              peer,
              PeerKind.BUNDLE,
              (ByteBuf out) -> out.writeBytes(writer.bytes(), 0, writer.length()));
      writer.clear();
    }
    writers.add(peers.size(), writer);
  }
}
