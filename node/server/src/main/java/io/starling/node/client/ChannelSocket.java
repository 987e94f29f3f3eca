package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.starling.node.client.io.ClientSocket;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client's Netty channel. */
final class ChannelSocket implements ClientSocket {
  private static final int LINGER_SECONDS = 1;

  private final ChannelHandlerContext context;
  private final Channel channel;
  private boolean outputEnded;

  ChannelSocket(ChannelHandlerContext context) {
    this.context = context;
    this.channel = context.channel();
  }

  @Override
  public ByteBufAllocator allocator() {
    return context.alloc();
  }

  @Override
  public void write(ByteBuf bytes, @Nullable Consumer<Boolean> sent) {
    context.write(
        bytes,
        sent == null
            ? context.voidPromise()
            : context.newPromise().addListener(write -> sent.accept(write.isSuccess())));
  }

  @Override
  public void flush() {
    context.flush();
  }

  @Override
  public long unsentBytes() {
    ChannelOutboundBuffer sending = channel.unsafe().outboundBuffer();
    return sending == null ? 0 : sending.totalPendingWriteBytes();
  }

  @Override
  public long partlySentBytes() {
    ChannelOutboundBuffer sending = channel.unsafe().outboundBuffer();
    return sending == null ? 0 : sending.currentProgress();
  }

  @Override
  public void setReading(boolean wanted) {
    channel.config().setAutoRead(wanted);
  }

  /**
   * Closing a socket with unread input resets it, which discards replies the client has not read.
   * So output is shut down first, and input is discarded until the client closes or {@link
   * #LINGER_SECONDS} have passed.
   */
  @Override
  public void closeAfterOutput(boolean inputEnded) {
    context
        .writeAndFlush(Unpooled.EMPTY_BUFFER)
        .addListener((ChannelFuture last) -> endOutput(last.isSuccess() && !inputEnded));
  }

  private void endOutput(boolean linger) {
    outputEnded = true;
    boolean encrypted = context.pipeline().get(SslHandler.class) != null;
    if (linger && !encrypted && channel instanceof DuplexChannel duplex) {
      duplex.shutdownOutput();
      context.executor().schedule(this::close, LINGER_SECONDS, TimeUnit.SECONDS);
    } else {
      close();
    }
  }

  /** Whether it only waits for the client to close its half. */
  boolean isLingering() {
    return outputEnded;
  }

  @Override
  public void close() {
    context.close();
  }

  @Override
  public boolean isWritable() {
    return channel.isWritable();
  }

  @Override
  public boolean isOpen() {
    return channel.isActive();
  }

  @Override
  public SocketAddress remoteAddress() {
    return channel.remoteAddress();
  }

  @Override
  public SocketAddress localAddress() {
    return channel.localAddress();
  }
}
