package io.starling.node.server;

import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.EventExecutor;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerListener;
import io.starling.node.disk.DataDisk;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.RecoveryCodec;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that {@code starling recover} has removed. The set only grows. It is enforced by the
 * transport, kept in the metadata, and sent on every new connection, so a joining node learns it
 * from its seed. Safe in any thread.
 */
final class RemovalRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(RemovalRegistry.class);
  private static final String RECORD = "removed-nodes";

  private final DataDisk disk;
  private final NettyPeerTransport transport;
  private final EventExecutor loop;
  private final Set<NodeId> refused = new ConcurrentSkipListSet<>();
  private volatile List<NodeId> durable;
  private volatile boolean selfRemoved;

  private RemovalRegistry(DataDisk disk, NettyPeerTransport transport, EventExecutor loop) {
    this.disk = disk;
    this.transport = transport;
    this.loop = loop;
    byte[] record = disk.metadata().get(RECORD);
    this.durable = record == null ? List.of() : RecoveryCodec.decodeNodes(ByteBuffer.wrap(record));
    refused.addAll(durable);
  }

  /** Loads the set and enforces it; before the transport makes or accepts a connection. */
  static RemovalRegistry enforce(DataDisk disk, NettyPeerTransport transport, EventExecutor loop) {
    RemovalRegistry removed = new RemovalRegistry(disk, transport, loop);
    transport.refuse(removed.durable);
    transport.onRemoved(refusedBy -> removed.selfRemoved = true);
    transport.onMessage(
        PeerKind.REMOVED_NODES,
        (kind, from, payload) -> removed.add(RecoveryCodec.decodeNodes(payload.nioBuffer())));
    transport.addListener(
        new PeerListener() {
          @Override
          public void connected(NodeId peer, long incarnation) {
            removed.sendTo(peer);
          }

          @Override
          public void disconnected(NodeId peer) {}
        });
    return removed;
  }

  /** Refuses these nodes at once; they appear in {@link #durable} when that is on disk. */
  synchronized void add(List<NodeId> nodes) {
    if (nodes.contains(disk.nodeId())) {
      selfRemoved = true;
    } else if (refused.addAll(nodes)) {
      List<NodeId> all = List.copyOf(refused);
      transport.refuse(all);
      disk.thread()
          .whenMetadataSynced(
              loop,
              () -> disk.metadata().put(RECORD, RecoveryCodec.encodeNodes(all)),
              () -> durable = all);
      LOG.warn("Nodes {} were removed by `starling recover` and are refused permanently", all);
    }
  }

  /** The nodes that stay refused after a crash. */
  List<NodeId> durable() {
    return durable;
  }

  boolean contains(NodeId node) {
    return refused.contains(node);
  }

  /** Whether a peer has said that this node is removed. */
  boolean isSelfRemoved() {
    return selfRemoved;
  }

  void sendTo(NodeId peer) {
    if (!refused.isEmpty()) {
      boolean _ =
          transport.send(
              peer,
              PeerKind.REMOVED_NODES,
              Unpooled.wrappedBuffer(RecoveryCodec.encodeNodes(refused)));
    }
  }
}
