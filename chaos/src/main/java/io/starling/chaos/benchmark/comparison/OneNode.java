package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.stage.RedisProduct;
import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClusterUnderTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One node beside one Valkey and one Redis. */
record OneNode(Comparison comparison, Contest contest) implements Part {
  private static final int CLIENTS = 50;
  private static final int DEEP_PIPELINE = 16;

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    List<Contestant> byOwnTool = start(stage);
    List<Contestant> byRedisTool = byOwnTool.stream().map(OneNode::withRedisBenchmark).toList();
    StandingsTable table = new StandingsTable();
    contest.compare(byRedisTool, CLIENTS, DEEP_PIPELINE, table);
    if (!comparison.quick()) {
      contest.compare(byRedisTool, CLIENTS, 1, table);
      contest.compare(byOwnTool, CLIENTS, DEEP_PIPELINE, table);
      contest.compare(byOwnTool, CLIENTS, 1, table);
    }
    return "**One node**, %d clients, %,d keys, values of %d B. %s%n%n%s"
        .formatted(CLIENTS, Task.KEYS, Task.VALUE_BYTES, contest.terms(), table);
  }

  private List<Contestant> start(Stage stage) throws IOException, InterruptedException {
    RedisProducts products = comparison.products();
    List<Contestant> all = new ArrayList<>(List.of(filled("Starling", stage.starling(1))));
    for (RedisProduct product :
        comparison.quick() ? List.of(products.preferred()) : products.all()) {
      all.add(filled(product.name() + ", AOF", stage.redis(product, 0, true)));
    }
    if (!comparison.quick()) {
      RedisProduct redis = products.onPath();
      all.add(filled(redis.name() + ", memory only", stage.redis(redis, 0, false)));
    }
    return all;
  }

  private static Contestant filled(String name, ClusterUnderTest servers)
      throws IOException, InterruptedException {
    return new Contestant(name, servers, StarlingBench.filled(Endpoints.first(servers, 0)));
  }

  private static Contestant withRedisBenchmark(Contestant other) {
    return new Contestant(
        other.name(),
        other.servers(),
        new RedisBenchmark(other.servers(), Task.KEYS, Task.VALUE_BYTES));
  }
}
