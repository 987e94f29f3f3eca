package io.starling.gossip.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dials peers and shakes hands with them. Safe in any thread. */
final class PeerDialer {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** A peer whose machine is gone acknowledges nothing: then the kernel gives up. */
  private static final Duration UNACKNOWLEDGED_MAX = Duration.ofSeconds(10);

  private final LocalPeer local;
  private final Duration handshakeTimeout;
  private final @Nullable SslContext tls;
  private final RefusalLog refusals;
  private final FrameSource frames;
  private final Bootstrap bootstrap;

  PeerDialer(
      IoEventLoopGroup loops,
      LocalPeer local,
      Duration handshakeTimeout,
      @Nullable SslContext tls,
      RefusalLog refusals,
      FrameSource frames) {
    this.frames = frames;
    this.local = local;
    this.handshakeTimeout = handshakeTimeout;
    this.tls = tls;
    this.refusals = refusals;
    this.bootstrap =
        EventLoops.dialing(loops, UNACKNOWLEDGED_MAX)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, Outbox.BEYOND)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis());
  }

  /**
   * Tries the addresses of a host in order, once each, until a handshake succeeds.
   *
   * @param loop runs the connection
   */
  CompletableFuture<Session> dial(
      PeerAddress address, DialerHandshake.Expectation expected, EventLoop loop) {
    CompletableFuture<Session> outcome =
        new Attempt<Session>(
                address,
                loop,
                () -> null,
                result -> new DialerHandshake(local, expected, handshakeTimeout, result))
            .start();
    outcome.whenComplete((session, failure) -> warnIfRefused(address, loop, failure));
    return outcome;
  }

  /** Like {@link #dial}, for a two-way connection to the matching loop of a known peer. */
  CompletableFuture<Session> dialLane(
      PeerAddress address, Greeting peer, ConnectionTerms.LaneName lane, EventLoop loop) {
    int loops = peer.terms().loops();
    DialerHandshake.Expectation expected = DialerHandshake.Expectation.of(peer.nodeId());
    return new Attempt<Session>(
            address,
            loop,
            () -> LoopPorts.sourceFor(lane.index() % loops, loops),
            result ->
                new DialerHandshake(
                    local, local.greetForLane(lane), expected, frames, handshakeTimeout, result))
        .start();
  }

  /** Like {@link #dial}, but exchanges one query and its answer and keeps no connection. */
  CompletableFuture<ProbeResult> probe(PeerAddress address, byte[] query, EventLoop loop) {
    return new Attempt<ProbeResult>(
            address,
            loop,
            () -> null,
            result -> new ProbeHandshake(local, query, handshakeTimeout, result))
        .start();
  }

  /** One pass over the addresses of a host. */
  private final class Attempt<T> {
    private final PeerAddress address;
    private final EventLoop loop;
    private final Supplier<@Nullable SocketAddress> source;
    private final Function<CompletableFuture<T>, HandshakeHandler> handshake;
    private final CompletableFuture<T> outcome = new CompletableFuture<>();

    Attempt(
        PeerAddress address,
        EventLoop loop,
        Supplier<@Nullable SocketAddress> source,
        Function<CompletableFuture<T>, HandshakeHandler> handshake) {
      this.source = source;
      this.address = address;
      this.loop = loop;
      this.handshake = handshake;
    }

    CompletableFuture<T> start() {
      HostResolver.resolve(address.host())
          .whenComplete((found, unknown) -> {
            if (unknown == null) {
              tryNext(found.iterator(), null);
            } else {
              outcome.completeExceptionally(unknown);
            }
          });
      return outcome;
    }

    private void tryNext(Iterator<InetAddress> remaining, @Nullable Throwable earlier) {
      CompletableFuture<T> result = new CompletableFuture<>();
      result.whenComplete((value, failure) -> {
        if (failure == null) {
          outcome.complete(value);
        } else if (remaining.hasNext()) {
          tryNext(remaining, mostUseful(earlier, failure));
        } else {
          outcome.completeExceptionally(mostUseful(earlier, failure));
        }
      });
      connect(
          new InetSocketAddress(remaining.next(), address.port()),
          source.get(),
          handshake.apply(result),
          loop,
          result);
    }
  }

  /** A refusal by another node explains more than an address that is down. */
  private static Throwable mostUseful(@Nullable Throwable earlier, Throwable latest) {
    return earlier instanceof JoinRefused refused
            && refused.reason() != JoinRefused.Reason.SAME_NODE
        ? refused
        : latest;
  }

  private void warnIfRefused(PeerAddress address, EventLoop loop, @Nullable Throwable failure) {
    if (failure instanceof JoinRefused refused && !refused.isRoutine()) {
      refusals.warn(loop.ticker().nanoTime(), "Could not connect to", address, refused.text());
    }
  }

  private void connect(
      InetSocketAddress address,
      @Nullable SocketAddress source,
      HandshakeHandler handshake,
      EventLoop loop,
      CompletableFuture<?> outcome) {
    ChannelFuture connected =
        bootstrap
            .clone(loop)
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    if (tls != null) {
                      channel.pipeline().addLast(tls.newHandler(channel.alloc()));
                    }
                    channel.pipeline().addLast(handshake);
                  }
                })
            .connect(address, source);
    connected.addListener(done -> {
      if (!done.isSuccess()) {
        outcome.completeExceptionally(
            new IOException("could not connect: " + done.cause().getMessage(), done.cause()));
      }
    });
  }
}
