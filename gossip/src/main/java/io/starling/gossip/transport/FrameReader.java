package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the bytes of one accepted connection into frames, checks each, and dispatches its messages.
 * A frame that arrived whole is not copied; one that did not is gathered in a buffer of its exact
 * size. Messages that come in several frames are joined; only one such sequence is under way at a
 * time, and what is urgent comes between its parts.
 */
final class FrameReader extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(FrameReader.class);

  /** The largest message alone in a frame. */
  static final int MESSAGES_BYTES_MAX =
      PeerTransport.MESSAGE_BYTES_MAX + Batch.MESSAGE_HEADER_BYTES + Batch.FULL_BYTES;

  /** Of the largest message. More, and so smaller ones than any node sends, are copied into one. */
  private static final int PARTS_MAX = MESSAGES_BYTES_MAX / Batch.FULL_BYTES + 1;

  private final Inbound inbound;
  private final FrameAuthenticator seal;
  private final MessageHandlers handlers;
  private final TransportCounters counters;

  /** The first field of the frame that is being gathered, as far as its bytes have arrived. */
  private int header;

  private int headerBytes;

  /** What the header says of the messages behind it. */
  private int length;

  private int flags;

  private @Nullable ByteBuf gathered;
  private int missing;

  /** The parts of a large message, as far as they have arrived; each in the buffer of its frame. */
  private @Nullable CompositeByteBuf joined;

  FrameReader(
      Inbound inbound,
      FrameAuthenticator seal,
      MessageHandlers handlers,
      TransportCounters counters) {
    this.inbound = inbound;
    this.seal = seal;
    this.handlers = handlers;
    this.counters = counters;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf in = (ByteBuf) message;
    try {
      inbound.heard(ctx.executor().ticker().nanoTime());
      while (in.isReadable() && ctx.channel().isActive()) {
        if (!read(in)) {
          ctx.close();
          return;
        }
      }
    } finally {
      in.release();
    }
  }

  /**
   * Takes the next step through {@code in}; false if the connection is not to be trusted any more.
   */
  private boolean read(ByteBuf in) {
    if (gathered != null) {
      return gather(in, gathered);
    }
    header = header << 8 | in.readUnsignedByte();
    headerBytes++;
    return headerBytes < Batch.FRAME_HEADER_BYTES || begin(in);
  }

  private boolean begin(ByteBuf in) {
    int lengthAndFlags = seal.lengthAndFlags(header);
    boolean isPart = (lengthAndFlags & Batch.PART) != 0;
    flags = isPart ? lengthAndFlags & (Batch.PART | Batch.LAST_PART) : 0;
    length = lengthAndFlags - flags;
    int lengthMax = isPart ? Batch.FULL_BYTES : MESSAGES_BYTES_MAX;
    if (lengthAndFlags < 0 || length > lengthMax) {
      LOG.warn(
          "Closing the connection from {}: invalid frame length {}",
          inbound,
          Integer.toUnsignedString(header));
      return false;
    }
    missing = length + FrameAuthenticator.MAC_BYTES;
    if (in.readableBytes() < missing) {
      gathered = in.alloc().ioBuffer(missing);
      return true;
    }
    return complete(in);
  }

  private boolean gather(ByteBuf in, ByteBuf frame) {
    int arrived = Math.min(missing, in.readableBytes());
    frame.writeBytes(in, arrived);
    missing -= arrived;
    if (missing > 0) {
      return true;
    }
    gathered = null;
    try {
      return complete(frame);
    } finally {
      frame.release();
    }
  }

  private boolean complete(ByteBuf frame) {
    boolean authentic = seal.check(frame, header, length);
    header = 0;
    headerBytes = 0;
    if (!authentic) {
      LOG.warn("Closing the connection from {}: frame authentication failed", inbound);
      return false;
    }
    counters.framesReceived.increment();
    counters.bytesReceived.add(
        (long) Batch.FRAME_HEADER_BYTES + length + FrameAuthenticator.MAC_BYTES);
    int end = frame.readerIndex() + length;
    boolean wellFormed = flags == 0 ? dispatch(frame, end) : join(frame);
    frame.readerIndex(end + FrameAuthenticator.MAC_BYTES);
    return wellFormed;
  }

  /** Keeps a part; with the last one all are there. */
  private boolean join(ByteBuf frame) {
    CompositeByteBuf all = joined;
    if (all == null) {
      all = frame.alloc().compositeBuffer(PARTS_MAX);
      joined = all;
    }
    if (all.readableBytes() + length > MESSAGES_BYTES_MAX) {
      LOG.warn(
          "Closing the connection from {}: fragmented message exceeds the size limit", inbound);
      return false;
    }
    all.addComponent(
        /* increaseWriterIndex= */ true, frame.retainedSlice(frame.readerIndex(), length));
    if ((flags & Batch.LAST_PART) == 0) {
      return true;
    }
    joined = null;
    try {
      return dispatch(all, all.writerIndex());
    } finally {
      all.release();
    }
  }

  private boolean dispatch(ByteBuf frame, int end) {
    while (frame.readerIndex() < end) {
      if (end - frame.readerIndex() < Batch.MESSAGE_HEADER_BYTES) {
        return malformed();
      }
      int payloadBytes = frame.readInt();
      int kind = frame.readUnsignedShort();
      if (payloadBytes < 0 || payloadBytes > end - frame.readerIndex()) {
        return malformed();
      }
      handlers.dispatch(kind, inbound.peer(), frame.readSlice(payloadBytes));
    }
    return true;
  }

  private boolean malformed() {
    LOG.warn("Closing the connection from {}: message lengths do not match the frame", inbound);
    return false;
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (gathered != null) {
      gathered.release();
      gathered = null;
    }
    if (joined != null) {
      joined.release();
      joined = null;
    }
    ctx.fireChannelInactive();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("{}: {}", inbound, cause.toString());
    ctx.close();
  }
}
