package io.starling.node.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.starling.gossip.transport.PausableReads;
import java.util.function.Function;

/** Sets up the handlers of a connection that was just accepted. */
final class ConnectionInitializer extends ChannelInitializer<Channel> {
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
      channel.pipeline().addLast(tls.newHandler(channel.alloc()));
    }
    channel.pipeline().addLast(new ClientHandler(port, loops.apply(channel.eventLoop())));
  }
}
