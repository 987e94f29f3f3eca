package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.node.bench.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Three nodes with three copies of everything, beside what else keeps three. */
final class ThreeNodes implements Part {
  private static final int CLIENTS = 64;

  private final Contest contest;
  private final @Nullable Hazelcast hazelcast;

  /**
   * @param hazelcast null if it does not take part
   */
  ThreeNodes(Contest contest, @Nullable Hazelcast hazelcast) {
    this.contest = contest;
    this.hazelcast = hazelcast;
  }

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    List<Contestant> contestants = new ArrayList<>(ofRedisClients(stage));
    StandingsTable table = new StandingsTable();
    if (hazelcast == null) {
      contest.compare(contestants, CLIENTS, 1, table);
    } else {
      ClusterUnderTest members = stage.hazelcast(hazelcast);
      try (HazelcastLoadTool tool =
          HazelcastLoadTool.start(hazelcast, members.addresses(ClientPort.ANY_KEY))) {
        contestants.add(new Contestant("Hazelcast, 2 synchronous backups", members, tool));
        contest.compare(contestants, CLIENTS, 1, table);
      }
    }
    return """
    **Three nodes, three copies**, %d clients. Starling acknowledges a write when a majority has it \
    (`quorum`); `WAIT 2` after each write waits for both replicas of Redis, and is sent together \
    with it. CPU time covers all servers. In Redis with two replicas, one process \
    serves all clients and is limited to one core; a Redis Cluster of three masters spreads \
    keys over all nodes, as Starling does, with two replicas per master: nine processes. %s

    %s\
    """
        .formatted(CLIENTS, contest.terms(), table);
  }

  private static List<Contestant> ofRedisClients(Stage stage)
      throws IOException, InterruptedException {
    ClusterUnderTest starling = stage.starling(3);
    ClusterUnderTest redis = stage.redis(2, true);
    ClusterUnderTest forgetful = stage.redis(2, false);
    ClusterUnderTest spread = stage.redisCluster(true);
    ClusterUnderTest spreadForgetful = stage.redisCluster(false);
    return List.of(
        contestant("Starling", starling, Endpoints.primaries(starling, 0)),
        contestant("Starling, requests to any node", starling, Endpoints.any(starling)),
        contestant("Redis, AOF, `WAIT 2`", redis, Endpoints.first(redis, 2)),
        contestant("Redis, memory only, `WAIT 2`", forgetful, Endpoints.first(forgetful, 2)),
        contestant("Redis Cluster, AOF, `WAIT 2`", spread, Endpoints.primaries(spread, 2)),
        contestant(
            "Redis Cluster, memory only, `WAIT 2`",
            spreadForgetful,
            Endpoints.primaries(spreadForgetful, 2)));
  }

  private static Contestant contestant(String name, ClusterUnderTest servers, Target target)
      throws IOException, InterruptedException {
    return new Contestant(name, servers, StarlingBench.filled(target));
  }
}
