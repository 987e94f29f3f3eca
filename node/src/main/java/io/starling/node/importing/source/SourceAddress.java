package io.starling.node.importing.source;

import io.starling.node.remote.Endpoint;
import io.starling.node.remote.ErrorReplyException;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A server, a Sentinel, or any node of a cluster.
 *
 * @param endpoint has the credentials of the servers with the data
 * @param sentinelName may be null if the Sentinel monitors only one primary
 * @param sentinelPassword null if the Sentinel takes the same credentials, or needs none
 */
public record SourceAddress(
    Endpoint endpoint, @Nullable String sentinelName, @Nullable String sentinelPassword) {
  /** A source pings its replicas every 10 seconds by default. */
  public static final Duration SILENCE_MAX = Duration.ofSeconds(60);

  public SourceAddress(Endpoint endpoint) {
    this(endpoint, null, null);
  }

  /** Asks what is behind the address. */
  public Topology discover() throws IOException {
    try {
      Endpoint login = login();
      ServerInfo info = info(login);
      if (info.isSentinel()) {
        return SentinelTopology.of(login, sentinelName, endpoint);
      }
      if (sentinelName != null || sentinelPassword != null) {
        throw new IOException(endpoint + " is not a Sentinel");
      }
      return info.field("cluster_enabled").equals("1")
          ? ClusterShards.of(endpoint)
          : shard -> endpoint;
    } catch (IOException e) {
      throw new IOException("source: " + e.getMessage(), e);
    }
  }

  private Endpoint login() throws IOException {
    Endpoint ofSentinel = new Endpoint(endpoint.address(), null, sentinelPassword, endpoint.tls());
    if (sentinelPassword != null) {
      return ofSentinel;
    }
    try {
      RespClient.connect(endpoint, SILENCE_MAX).close();
      return endpoint;
    } catch (ErrorReplyException refused) {
      // Sentinels often have no password although their servers do.
      try {
        if (info(ofSentinel).isSentinel()) {
          return ofSentinel;
        }
      } catch (ErrorReplyException again) {
        refused.addSuppressed(again);
      }
      throw refused;
    }
  }

  private static ServerInfo info(Endpoint server) throws IOException {
    try (RespClient client = RespClient.connect(server, SILENCE_MAX)) {
      return ServerInfo.ask(client, "default");
    }
  }

  /** Leaves out the credentials. */
  @Override
  public String toString() {
    return endpoint.toString();
  }
}
