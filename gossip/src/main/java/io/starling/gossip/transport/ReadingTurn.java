package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a connection from holding up its loop. On io_uring Netty reads for as long as more arrives,
 * up to 128 rounds, and runs neither tasks nor timers meanwhile. A loop that is slower than those
 * who send to it, as one is that has just started, would for seconds send no heartbeat and no
 * answer. So a connection that has been read for a while rests until the loop has been round.
 *
 * <p>To stop reading is not enough: a read that finds the shared buffers used up is begun again
 * whatever was asked. What still comes, about what the sockets held, is put aside, and taken in
 * later turns before anything more is read. Beyond a bound the oldest of it is taken at once: a
 * loop that is late is better than one without memory.
 */
final class ReadingTurn extends ChannelInboundHandlerAdapter {
  /** A small part of a lease, and far more than a turn takes as a rule. */
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

  /** More than the sockets of both ends hold, as Linux sizes them. */
  private static final long ASIDE_BYTES_MAX = 48 << 20;

  private final ArrayDeque<ByteBuf> aside = new ArrayDeque<>();
  private final long asideBytesMax;
  private long asideBytes;
  private boolean underWay;
  private boolean rests;
  private long beganAtNanos;

  ReadingTurn() {
    this(ASIDE_BYTES_MAX);
  }

  ReadingTurn(long asideBytesMax) {
    this.asideBytesMax = asideBytesMax;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    if (!rests && !underWay) {
      underWay = true;
      beganAtNanos = nanos(ctx);
      ctx.executor().execute(() -> underWay = false);
    } else if (!rests && isOver(ctx)) {
      rests = true;
      ctx.channel().config().setAutoRead(false);
      goOnLater(ctx);
    }
    if (rests) {
      putAside(ctx, (ByteBuf) bytes);
    } else {
      ctx.fireChannelRead(bytes);
    }
  }

  private void putAside(ChannelHandlerContext ctx, ByteBuf bytes) {
    aside.addLast(bytes);
    asideBytes += bytes.readableBytes();
    while (asideBytes > asideBytesMax) {
      takeOldest(ctx);
    }
  }

  private void takeOldest(ChannelHandlerContext ctx) {
    ByteBuf oldest = aside.removeFirst();
    asideBytes -= oldest.readableBytes();
    ctx.fireChannelRead(oldest);
  }

  /** Unlike one that is executed, a task that is scheduled does not get into tasks under way. */
  private void goOnLater(ChannelHandlerContext ctx) {
    var _ = ctx.executor().schedule(() -> goOn(ctx), 0, TimeUnit.NANOSECONDS);
  }

  private void goOn(ChannelHandlerContext ctx) {
    beganAtNanos = nanos(ctx);
    while (!aside.isEmpty()) {
      takeOldest(ctx);
      if (isOver(ctx)) {
        goOnLater(ctx);
        return;
      }
    }
    rests = false;
    ctx.channel().config().setAutoRead(true);
  }

  private boolean isOver(ChannelHandlerContext ctx) {
    return nanos(ctx) - beganAtNanos > NANOS_MAX;
  }

  private static long nanos(ChannelHandlerContext ctx) {
    return ctx.executor().ticker().nanoTime();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    aside.forEach(ByteBuf::release);
    aside.clear();
    asideBytes = 0;
  }
}
