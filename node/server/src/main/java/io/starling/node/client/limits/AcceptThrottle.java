package io.starling.node.client.limits;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Stops accepting while too many client sockets are open. A client above {@code maxclients} holds a
 * descriptor until it has been sent the error, which with TLS takes a handshake. Further clients
 * wait in the listen backlog meanwhile. Shared by all listening channels; thread-safe.
 */
@ChannelHandler.Sharable
public final class AcceptThrottle extends ChannelInboundHandlerAdapter {
  /** Sockets that may be open above {@code maxclients}. */
  static final int EXCESS_MAX = 32;

  private final IntSupplier maxclients;
  private final Set<Channel> paused = new LinkedHashSet<>();
  private int open;

  /**
   * Clients stay connected when {@code maxclients} is lowered, and must not block the rejections.
   */
  private int highestMaxclients;

  public AcceptThrottle(IntSupplier maxclients) {
    this.maxclients = maxclients;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    // Registers the socket with a loop, without which its close future cannot notify.
    context.fireChannelRead(accepted);
    opened(context.channel());
    ((Channel) accepted).closeFuture().addListener(done -> closed());
  }

  private synchronized void opened(Channel listener) {
    open++;
    highestMaxclients = Math.max(highestMaxclients, maxclients.getAsInt());
    if (open - highestMaxclients >= EXCESS_MAX) {
      paused.add(listener);
      listener.config().setAutoRead(false);
    }
  }

  private synchronized void closed() {
    open--;
    if (open - highestMaxclients < EXCESS_MAX) {
      List<Channel> resumed = List.copyOf(paused);
      paused.clear();
      resumed.forEach(listener -> listener.config().setAutoRead(true));
    }
  }
}
