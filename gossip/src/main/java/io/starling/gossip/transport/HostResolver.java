package io.starling.gossip.transport;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds all addresses of a host name, off the event loops because the platform's resolver blocks.
 */
final class HostResolver {
  private static final int ADDRESSES_MAX = 256;

  /** An unresponsive name server holds a thread for a long time; other lookups go on meanwhile. */
  private static final int THREADS = 8;

  /** A lookup beyond this backlog is dropped and times out. */
  private static final int WAITING_MAX = 1024;

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Executor LOOKUPS = executor();

  private HostResolver() {}

  /** Completes with at least one address, or with an {@link IOException}. */
  static CompletableFuture<List<InetAddress>> resolve(String host) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    if (literal != null) {
      return CompletableFuture.completedFuture(List.of(literal));
    }
    CompletableFuture<List<InetAddress>> outcome = new CompletableFuture<>();
    CompletableFuture.supplyAsync(() -> lookUp(host), LOOKUPS)
        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((found, failure) -> {
          if (failure == null) {
            outcome.complete(found);
          } else {
            outcome.completeExceptionally(new IOException("no such host: " + host));
          }
        });
    return outcome;
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return Stream.of(InetAddress.getAllByName(host)).distinct().limit(ADDRESSES_MAX).toList();
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Executor executor() {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_MAX),
            new DefaultThreadFactory("starling-resolver", /* daemon= */ true),
            new ThreadPoolExecutor.DiscardPolicy());
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }
}
