package io.starling.gossip.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.uring.IoUringBufferRingExhaustedEvent;
import io.netty.channel.uring.IoUringSocketChannel;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code autoRead = false} stop a fast sender on io_uring.
 *
 * <p>Netty restarts a multishot receive that used up the shared buffer ring even if reading is
 * paused, and the restart uses it up again before it can be cancelled. Such a connection is taken
 * off the ring and reads into its own buffers from then on. Netty has no setter for this; if its
 * field is missing, {@link EventLoops} turns multishot receives off for all connections instead.
 */
public final class PausableReads extends ChannelInboundHandlerAdapter {
  private static final @Nullable Field BUFFER_RING = findBufferRing();

  private static @Nullable Field findBufferRing() {
    try {
      Field field = IoUringSocketChannel.class.getSuperclass().getDeclaredField("bufferRing");
      return field.trySetAccessible() ? field : null;
    } catch (NoSuchFieldException otherVersion) {
      return null;
    }
  }

  static boolean isSupported() {
    return BUFFER_RING != null;
  }

  /** The event comes between two receives, so none is using the ring. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event)
      throws IllegalAccessException {
    if (event instanceof IoUringBufferRingExhaustedEvent
        && BUFFER_RING != null
        && !context.channel().config().isAutoRead()) {
      BUFFER_RING.set(context.channel(), null);
    }
    context.fireUserEventTriggered(event);
  }
}
