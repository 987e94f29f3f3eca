package io.starling.node.admin;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.starling.gossip.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Serves HAProxy's agent-check protocol: one line for each connection, whatever the peer sends.
 *
 * <p>Closing a socket with unread input, such as an {@code agent-send} string, resets the
 * connection and can discard the reply. So the peer gets a second to close first. Beyond {@link
 * #LINGERING_MAX} connections, new ones are answered and closed at once.
 */
public final class AgentPort implements AutoCloseable {
  static final int LINGERING_MAX = 16;

  private final Channel listener;

  private AgentPort(Channel listener) {
    this.listener = listener;
  }

  /**
   * Blocks until the port is bound.
   *
   * @param weight in percent, 0 for drain; called on an event loop
   */
  public static AgentPort listen(
      InetSocketAddress address, IoEventLoopGroup loops, Supplier<Integer> weight)
      throws IOException {
    ChannelFuture bound =
        EventLoops.listening(loops)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childHandler(new Responder(weight))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on %s port %d, the --agent-port"
              .formatted(address.getHostString(), address.getPort()),
          bound.cause());
    }
    return new AgentPort(bound.channel());
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
  }

  /** HAProxy remembers a drain across the node's restart, and only {@code ready} cancels it. */
  private static String reply(int weight) {
    return weight == 0 ? "drain\n" : "ready " + weight + "%\n";
  }

  @ChannelHandler.Sharable
  private static final class Responder extends SimpleChannelInboundHandler<ByteBuf> {
    private final AtomicInteger connections = new AtomicInteger();
    private final Supplier<Integer> weight;

    Responder(Supplier<Integer> weight) {
      this.weight = weight;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      DuplexChannel channel = (DuplexChannel) context.channel();
      boolean lingers = connections.incrementAndGet() <= LINGERING_MAX;
      Future<?> timeout = context.executor().schedule(() -> channel.close(), 1, TimeUnit.SECONDS);
      channel
          .closeFuture()
          .addListener(closed -> {
            timeout.cancel(false);
            connections.decrementAndGet();
          });
      ChannelFuture sent =
          channel.writeAndFlush(
              Unpooled.copiedBuffer(reply(weight.get()), StandardCharsets.US_ASCII));
      if (lingers) {
        sent.addListener(done -> channel.shutdownOutput());
      } else {
        sent.addListener(ChannelFutureListener.CLOSE);
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf ignored) {}

    /** HAProxy may end a check with a reset, which is not worth a log line. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }
}
