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
      "something answers there, but not as a peer port does that this node could talk to: is it the"
          + " --peer-port of a node, and is --peer-tls-cert set on all nodes or on none?";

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
        "no seed has let this node in for %d s, it goes on asking: %s"
            .formatted(Duration.ofNanos(nowNanos - sinceNanos).toSeconds(), why));
  }

  /** The most likely reason, and what to look at. */
  static String likely(Throwable failure) {
    @Nullable Throwable cause = failure.getCause();
    if (cause instanceof ConnectTimeoutException || cause instanceof NoRouteToHostException) {
      return "that address does not answer: is it right, and does a firewall let the port through?";
    }
    if (cause instanceof ConnectException) {
      return "nothing listens there: is that node up, and is this its --peer-port?";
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
