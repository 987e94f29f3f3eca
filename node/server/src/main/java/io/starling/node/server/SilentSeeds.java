package io.starling.node.server;

import io.netty.channel.ConnectTimeoutException;
import io.starling.gossip.transport.PeerAddress;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Why no seed lets this node in: to be warned of after some seconds, and again at intervals that
 * double. Used by one thread.
 */
final class SilentSeeds {
  /** What speaks there, speaks otherwise. */
  static final String NO_PEER_PORT =
      "the peer handshake failed: check that this is a node's --peer-port, and that"
          + " --peer-tls-cert is set on all nodes or on none";

  private static final Duration FIRST = Duration.ofSeconds(4);
  private static final Duration LONGEST = Duration.ofMinutes(10);

  /** The addresses behind a name change; only the most recent failures are kept. */
  private static final int REASONS_MAX = 64;

  private final LinkedHashMap<PeerAddress, String> reasons = new LinkedHashMap<>();
  private final long sinceNanos;
  private Duration next = FIRST;
  private long dueNanos;

  SilentSeeds(long nowNanos) {
    sinceNanos = nowNanos;
    dueNanos = nowNanos + FIRST.toNanos();
  }

  /** Takes note of an attempt that came to nothing. */
  void failed(PeerAddress seed, Throwable failure) {
    reasons.putLast(seed, likely(failure));
    if (reasons.size() > REASONS_MAX) {
      reasons.pollFirstEntry();
    }
  }

  /** What to warn of now; empty if it is not time to. */
  Optional<String> dueWarning(long nowNanos) {
    if (nowNanos - dueNanos < 0) {
      return Optional.empty();
    }
    next = next.multipliedBy(2).compareTo(LONGEST) < 0 ? next.multipliedBy(2) : LONGEST;
    dueNanos = nowNanos + next.toNanos();
    String why =
        reasons.entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue())
            .collect(Collectors.joining("; "));
    return Optional.of(
        "Could not join through any seed for %d s, still retrying: %s"
            .formatted(Duration.ofNanos(nowNanos - sinceNanos).toSeconds(), why));
  }

  /** The most likely reason, and what to look at. */
  static String likely(Throwable failure) {
    @Nullable Throwable cause = failure.getCause();
    if (cause instanceof ConnectTimeoutException || cause instanceof NoRouteToHostException) {
      return "host unreachable: check the address and firewall rules";
    }
    if (cause instanceof ConnectException) {
      return "connection refused: check that the node is running and that this is its --peer-port";
    }
    if (cause != null && cause.getCause() instanceof SSLHandshakeException tls) {
      return "the TLS handshake failed ("
          + tls.getMessage()
          + "): check --peer-tls-cert and --peer-tls-ca on both nodes";
    }
    boolean duringHandshake = failure instanceof TimeoutException || cause != null;
    String said = String.valueOf(failure.getMessage());
    return duringHandshake || said.contains("handshake") ? NO_PEER_PORT : said;
  }
}
