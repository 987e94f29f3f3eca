package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.stage.RedisProduct;
import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.node.bench.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Three nodes with three copies of everything, beside what else keeps three. */
record ThreeNodes(Comparison comparison, Contest contest) implements Part {
  private static final int CLIENTS = 64;

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    List<Contestant> contestants = new ArrayList<>(ofRedisClients(stage));
    StandingsTable table = new StandingsTable();
    Hazelcast hazelcast = comparison.hazelcast();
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
    **Three nodes, three copies**, %d clients. `WAIT 2` is pipelined with each write. %s

    %s\
    """
        .formatted(CLIENTS, contest.terms(), table);
  }

  private List<Contestant> ofRedisClients(Stage stage) throws IOException, InterruptedException {
    ClusterUnderTest starling = stage.starling(3);
    List<Contestant> all = new ArrayList<>();
    all.add(contestant("Starling", starling, Endpoints.primaries(starling, 0)));
    all.add(contestant("Starling, requests to any node", starling, Endpoints.any(starling)));
    RedisProducts products = comparison.products();
    for (RedisProduct product :
        comparison.quick() ? List.of(products.preferred()) : products.all()) {
      all.add(replicated(stage, product, true));
    }
    all.add(sharded(stage, true));
    if (!comparison.quick()) {
      all.add(replicated(stage, products.onPath(), false));
      all.add(sharded(stage, false));
    }
    return all;
  }

  private static Contestant replicated(Stage stage, RedisProduct product, boolean appendOnly)
      throws IOException, InterruptedException {
    ClusterUnderTest servers = stage.redis(product, 2, appendOnly);
    return contestant(product.name() + suffix(appendOnly), servers, Endpoints.first(servers, 2));
  }

  private Contestant sharded(Stage stage, boolean appendOnly)
      throws IOException, InterruptedException {
    ClusterUnderTest servers = stage.redisCluster(appendOnly);
    String name = comparison.products().onPath().name() + " Cluster" + suffix(appendOnly);
    return contestant(name, servers, Endpoints.primaries(servers, 2));
  }

  private static String suffix(boolean appendOnly) {
    return appendOnly ? ", AOF, `WAIT 2`" : ", memory only, `WAIT 2`";
  }

  private static Contestant contestant(String name, ClusterUnderTest servers, Target target)
      throws IOException, InterruptedException {
    return new Contestant(name, servers, StarlingBench.filled(target));
  }
}
