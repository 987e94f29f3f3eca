package io.starling.chaos.harness.workload;

import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.time.Duration;

/** Lettuce in cluster mode: one connection to each node, which all threads share. */
final class LettuceCluster implements AutoCloseable {
  private static final Duration REFRESH_PERIOD = Duration.ofSeconds(2);
  private static final Duration REFRESH_PAUSE = Duration.ofMillis(100);

  /**
   * The first connection has no longer than any call, and the library loads its classes meanwhile.
   */
  private static final int ATTEMPTS_MAX = 3;

  private final RedisClusterClient client;
  private final StatefulRedisClusterConnection<String, String> connection;

  private LettuceCluster(
      RedisClusterClient client, StatefulRedisClusterConnection<String, String> connection) {
    this.client = client;
    this.connection = connection;
  }

  static LettuceCluster open(Connecting connecting) {
    RedisClusterClient client =
        RedisClusterClient.create(
            connecting.addresses().stream()
                .map(address -> LettuceNodes.uri(address, connecting))
                .toList());
    client.setOptions(options(connecting));
    for (int attempt = 1; ; attempt++) {
      try {
        return new LettuceCluster(client, client.connect());
      } catch (RedisConnectionException late) {
        if (attempt == ATTEMPTS_MAX) {
          client.shutdown();
          throw late;
        }
      }
    }
  }

  /**
   * Only {@link Recovery#BY_CALLER} prevents every replay: the filter misses commands in flight.
   */
  private static ClusterClientOptions options(Connecting connecting) {
    ClusterTopologyRefreshOptions refresh =
        ClusterTopologyRefreshOptions.builder()
            .enablePeriodicRefresh(REFRESH_PERIOD)
            .adaptiveRefreshTriggersTimeout(REFRESH_PAUSE)
            .build();
    ClusterClientOptions.Builder options =
        ClusterClientOptions.builder()
            .topologyRefreshOptions(refresh)
            .validateClusterNodeMembership(false)
            .disconnectedBehavior(withoutConnection(connecting.recovery()))
            .socketOptions(SocketOptions.builder().connectTimeout(connecting.timeout()).build())
            .timeoutOptions(TimeoutOptions.enabled(connecting.timeout()));
    options.replayFilter(command -> true);
    return options.build();
  }

  /**
   * Lettuce connects to a node when it first has a call for it. If it is told to reject what cannot
   * be sent at once it rejects that call too, and all until the node has answered, however sound
   * the cluster is: so only a caller who tries again by itself asks for that.
   */
  private static DisconnectedBehavior withoutConnection(Recovery recovery) {
    return switch (recovery) {
      case BY_CALLER -> DisconnectedBehavior.REJECT_COMMANDS;
      case BY_CLIENT -> DisconnectedBehavior.DEFAULT;
    };
  }

  /** One thread's use of the shared connection. */
  StoreClient client() {
    return new LettuceStoreClient(connection.sync(), () -> {});
  }

  @Override
  public void close() {
    connection.close();
    client.shutdown();
  }
}
