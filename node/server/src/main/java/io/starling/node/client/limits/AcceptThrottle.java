package io.starling.node.client.limits;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.starling.node.tls.HandshakeThreads;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Stops accepting while too many client sockets are open, or too many TLS handshakes wait. A client
 * above {@code maxclients} holds a descriptor until it has been sent the error, which with TLS
 * takes a handshake. Further clients wait in the listen backlog meanwhile. Shared by all listening
 * channels; thread-safe.
 */
@ChannelHandler.Sharable
public final class AcceptThrottle extends ChannelInboundHandlerAdapter {
  /** Sockets that may be open above {@code maxclients}. */
  static final int EXCESS_MAX = 32;

  /** Setting up TLS for so many sockets keeps a loop busy for a few milliseconds. */
  private static final int TLS_BURST = 16;

  private static final long TLS_PAUSE_MILLIS = 10;

  private final IntSupplier maxclients;
  private final Set<Channel> paused = new LinkedHashSet<>();
  private final Runnable resume = this::resume;
  private int open;
  private boolean encrypts;
  private int burst;

  /**
   * Clients stay connected when {@code maxclients} is lowered, and must not block the rejections.
   */
  private int highestMaxclients;

  public AcceptThrottle(IntSupplier maxclients) {
    this.maxclients = maxclients;
  }

  /** The sockets use TLS, so they are accepted in small bursts. */
  public synchronized void paceForTls() {
    encrypts = true;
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
    if (encrypts && ++burst == TLS_BURST) {
      listener.eventLoop().schedule(this::endPause, TLS_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
    if (isFull()) {
      paused.add(listener);
      listener.config().setAutoRead(false);
    }
  }

  private synchronized void closed() {
    open--;
    resume();
  }

  private synchronized void endPause() {
    burst = 0;
    resume();
  }

  private boolean isFull() {
    return open - highestMaxclients >= EXCESS_MAX
        || burst >= TLS_BURST
        || HandshakeThreads.SHARED.isBacklogged(resume);
  }

  private synchronized void resume() {
    if (!paused.isEmpty() && !isFull()) {
      List<Channel> resumed = List.copyOf(paused);
      paused.clear();
      resumed.forEach(listener -> listener.config().setAutoRead(true));
    }
  }
}
