package io.starling.node.client;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection without losing its last replies. Closing a socket with unread input resets
 * it, which discards replies the client has not read. So output is shut down first, and input is
 * discarded until the client closes or {@link #LINGER_SECONDS} have passed.
 */
final class LingeringClose {
  private static final int LINGER_SECONDS = 1;

  private final ChannelHandlerContext context;
  private boolean begun;
  private boolean sent;

  LingeringClose(ChannelHandlerContext context) {
    this.context = context;
  }

  boolean begun() {
    return begun;
  }

  /** Whether all replies have left: who has them may go at any time. */
  boolean isSent() {
    return sent;
  }

  /**
   * Says goodbye once all that was written is sent.
   *
   * @param inputEnded whether the client has closed its half already
   */
  void begin(boolean inputEnded) {
    if (begun) {
      return;
    }
    begun = true;
    context
        .writeAndFlush(Unpooled.EMPTY_BUFFER)
        .addListener((ChannelFuture last) -> endOutput(last.isSuccess() && !inputEnded));
  }

  private void endOutput(boolean linger) {
    sent = true;
    boolean encrypted = context.pipeline().get(SslHandler.class) != null;
    if (linger && !encrypted && context.channel() instanceof DuplexChannel channel) {
      channel.shutdownOutput();
      context.executor().schedule(() -> context.close(), LINGER_SECONDS, TimeUnit.SECONDS);
    } else {
      context.close();
    }
  }
}
