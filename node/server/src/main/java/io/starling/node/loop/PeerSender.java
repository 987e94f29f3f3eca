package io.starling.node.loop;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.RequestRun;
import io.starling.node.wire.AppendCodec;
import io.starling.node.wire.ForwardCodec;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.ReplicaCodec;
import io.starling.node.wire.bundle.BundleWriter;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Puts the messages of one loop on the wire. Each method answers false if its message was certainly
 * not sent. Belongs to that loop.
 */
final class PeerSender {
  /** Up to this size an array and a copy of it cost less than a stream. */
  private static final int SMALL_BYTES_MAX = 4 << 10;

  private final PeerTransport transport;
  private final OutgoingBundles bundles;
  private final Runnable beforeOutput;
  private @Nullable ReplicaMessage last;
  private byte[] lastEncoded = {};

  /**
   * @param beforeOutput writes the journal records of this loop
   */
  PeerSender(PeerTransport transport, Executor endOfTurn, NodeLevel level, Runnable beforeOutput) {
    this.beforeOutput = beforeOutput;
    this.bundles = new OutgoingBundles(transport, endOfTurn, level, beforeOutput);
    this.transport = transport;
  }

  /** A small write, which goes to one peer after the other, is encoded once. */
  @SuppressWarnings("ReferenceEquality") // To compare two would take as long as to encode one.
  boolean send(NodeId to, ReplicaMessage message) {
    BundleWriter bundle = bundles.to(to);
    if (bundle != null && bundle.add(message)) {
      return true;
    }
    if (message != last) {
      byte[] encoded = AppendCodec.encode(message);
      if (encoded == null) {
        return send(to, PeerKind.REPLICA, ReplicaCodec.toProto(message));
      }
      lastEncoded = encoded;
      last = message;
    }
    return send(to, PeerKind.REPLICA, lastEncoded);
  }

  /** A request is not queued for a connection that may never be made. */
  boolean send(NodeId to, ForwardMessage message) {
    BundleWriter bundle = bundles.to(to);
    if (bundle != null && bundle.add(message)) {
      return true;
    }
    boolean mayGetLost = message instanceof ForwardMessage.Forward && !transport.isConnected(to);
    return !mayGetLost && send(to, PeerKind.FORWARD, ForwardCodec.toProto(message));
  }

  /** Forwards requests of a run while bundles take them, and returns the rest. */
  long bundle(NodeId to, RequestRun run, long requests, long firstId, int idStep) {
    long left = requests;
    while (left != 0) {
      BundleWriter bundle = bundles.to(to);
      long rest = bundle == null ? left : bundle.add(run, left, firstId, idStep);
      if (rest == left) {
        break;
      }
      left = rest;
    }
    return left;
  }

  boolean send(NodeId to, int kind, MessageLite message) {
    beforeOutput.run();
    bundles.flush(to);
    return message.getSerializedSize() <= SMALL_BYTES_MAX
        ? send(to, kind, message.toByteArray())
        : transport.send(to, kind, out -> stream(message, out));
  }

  boolean send(NodeId to, int kind, byte[] encoded) {
    beforeOutput.run();
    bundles.flush(to);
    return transport.send(to, kind, (ByteBuf out) -> out.writeBytes(encoded));
  }

  private static void stream(MessageLite message, ByteBuf out) {
    // A frame of a synchronisation would be copied at each doubling.
    out.ensureWritable(message.getSerializedSize());
    try (OutputStream stream = new ByteBufOutputStream(out)) {
      message.writeTo(stream);
    } catch (IOException impossible) {
      throw new UncheckedIOException("could not encode a peer message", impossible);
    }
  }
}
