package io.starling.node.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.starling.gossip.transport.PausableReads;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sets up the handlers of a connection that was just accepted. */
final class ConnectionInitializer extends ChannelInitializer<Channel> {
  /** It includes the wait for the handshakes of other clients. */
  private static final long HANDSHAKE_SECONDS_MAX = 60;

  private final ClientPort port;
  private final ClientListener listener;
  private final Function<EventLoop, ClientLoop> loops;

  ConnectionInitializer(
      ClientPort port, ClientListener listener, Function<EventLoop, ClientLoop> loops) {
    this.loops = loops;
    this.port = port;
    this.listener = listener;
  }

  @Override
  protected void initChannel(Channel channel) {
    channel.pipeline().addLast(new PausableReads());
    SslContext tls = listener.tls();
    if (tls != null) {
      SslHandler handler = tls.newHandler(channel.alloc());
      handler.setHandshakeTimeout(HANDSHAKE_SECONDS_MAX, TimeUnit.SECONDS);
      channel.pipeline().addLast(handler);
    }
    channel.pipeline().addLast(new ClientHandler(port, loops.apply(channel.eventLoop())));
  }
}
