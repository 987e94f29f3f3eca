package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import java.io.IOException;
import java.util.List;

/** One node beside one {@code redis-server}. */
final class OneNode implements Part {
  private static final int CLIENTS = 50;
  private static final int DEEP_PIPELINE = 16;

  private final Contest contest;

  OneNode(Contest contest) {
    this.contest = contest;
  }

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    ClusterUnderTest starling = stage.starling(1);
    ClusterUnderTest redis = stage.redis(0, true);
    ClusterUnderTest forgetful = stage.redis(0, false);
    StandingsTable table = new StandingsTable();
    for (boolean own : List.of(false, true)) {
      List<Contestant> contestants =
          List.of(
              contestant("Starling", starling, own),
              contestant("Redis, AOF", redis, own),
              contestant("Redis, memory only", forgetful, own));
      contest.compare(contestants, CLIENTS, 1, table);
      contest.compare(contestants, CLIENTS, DEEP_PIPELINE, table);
    }
    return """
        **One node**, %d clients, %,d keys, values of %d B. Starling uses its default durability: every \
        write goes to a journal that is synced every second, like Redis with an append-only file and \
        `appendfsync everysec`. %s

        %s"""
        .formatted(CLIENTS, Task.KEYS, Task.VALUE_BYTES, contest.terms(), table);
  }

  private static Contestant contestant(String name, ClusterUnderTest servers, boolean own)
      throws IOException, InterruptedException {
    StarlingBench bench = StarlingBench.filled(Endpoints.first(servers, 0));
    LoadTool other = new RedisBenchmark(servers.addresses(ClientPort.ANY_KEY).getFirst());
    return new Contestant(name, servers, own ? bench : other);
  }
}
