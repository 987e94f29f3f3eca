package io.starling.node.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;

/**
 * Runs handshake steps in {@link HandshakeThreads}. A step holds its engine's lock, so a connection
 * that ends meanwhile leaves the engine alone: when many clients give up together, the loop would
 * wait for one step after the other.
 */
final class OffLoopSslHandler extends SslHandler {
  private final Steps steps;

  OffLoopSslHandler(SSLEngine engine, boolean startTls) {
    this(engine, startTls, new Steps());
  }

  private OffLoopSslHandler(SSLEngine engine, boolean startTls, Steps steps) {
    super(engine, startTls, steps);
    this.steps = steps;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    steps.abandoned = true;
    if (steps.unfinished.get() > 0) {
      context.fireChannelInactive(); // The removal of this handler fails the handshake.
    } else {
      super.channelInactive(context);
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
    if (steps.unfinished.get() > 0 && !handshakeFuture().isDone()) {
      context.close(promise);
    } else {
      super.close(context, promise);
    }
  }

  private static final class Steps implements Executor {
    private final AtomicInteger unfinished = new AtomicInteger();
    private volatile boolean abandoned;

    @Override
    public void execute(Runnable step) {
      unfinished.incrementAndGet();
      HandshakeThreads.SHARED.execute(() -> {
        try {
          if (!abandoned) {
            step.run();
          }
        } finally {
          unfinished.decrementAndGet();
        }
      });
    }
  }
}
