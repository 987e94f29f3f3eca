package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.growth.JoinTimer;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.RedisClusterMember;
import io.starling.chaos.harness.process.RedisClusterMember.Keeping;
import io.starling.chaos.harness.process.RedisProbe;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.ServerUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Adds a fourth master to an in-memory Redis Cluster and reshards a quarter of the slots to it. */
final class RedisJoin {
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RESHARD_TIMEOUT = Duration.ofMinutes(4);

  private RedisJoin() {}

  /**
   * @param pipeline keys that {@code redis-cli} migrates at a time
   */
  static Join of(String product, int pipeline, String remark) {
    return new Join(
        "%s Cluster, one copy, `--cluster-pipeline %d` (%s)".formatted(product, pipeline, remark),
        (stage, entries) -> run(stage, entries, pipeline));
  }

  private static Growth run(Stage stage, int entries, int pipeline)
      throws IOException, InterruptedException {
    List<ServerUnderTest> masters =
        RedisClusterMember.servers(Keeping.MEMORY, Stage.onLoopback(4), stage.newDirectory());
    ClusterUnderTest three =
        stage.start(masters.subList(0, 3), all -> RedisClusterMember.form(Keeping.MEMORY, all));
    Growth.fill(three, entries);
    Thread.sleep(Join.IDLE);

    Address added = masters.getLast().address(ClientPort.CLUSTER);
    Address seed = masters.getFirst().address(ClientPort.CLUSTER);
    Operator operator = new Operator(three, /* secret= */ null);
    try (ServerProcess fourth = new ServerProcess(masters.getLast())) {
      fourth.start();
      operator.await("the new Redis node is up", JOIN_TIMEOUT, fourth.server()::isUp);
      HostCommand.run("redis-cli", "--cluster", "add-node", added.toString(), seed.toString());
      operator.await("the new Redis node has joined", JOIN_TIMEOUT, () -> allKnowFour(masters));
      Future<String> reshard = startReshard(added, pipeline);
      Growth growth = Join.time(three, fourth, () -> poll(added, reshard), entries / 4);
      if (reshard.state() != Future.State.SUCCESS) {
        throw new IOException("redis-cli --cluster reshard failed: " + reshard);
      }
      return growth;
    }
  }

  private static boolean allKnowFour(List<ServerUnderTest> masters) {
    return masters.stream()
        .map(master -> RedisProbe.ask(master.address(ClientPort.CLUSTER), "CLUSTER INFO"))
        .allMatch(
            info -> info.contains("cluster_known_nodes:4") && info.contains("cluster_state:ok"));
  }

  private static Future<String> startReshard(Address target, int pipeline) throws IOException {
    String id = RedisProbe.ask(target, "CLUSTER MYID");
    if (!id.matches("\\p{XDigit}+")) {
      throw new IOException(target + " did not return its node id: " + id);
    }
    String command =
        ("redis-cli --cluster reshard %s --cluster-from all --cluster-to %s --cluster-slots"
                + " 4096 --cluster-pipeline %s --cluster-yes")
            .formatted(target, id, pipeline);
    FutureTask<String> reshard =
        new FutureTask<>(() -> HostCommand.run(RESHARD_TIMEOUT, command.split(" ", -1)));
    Thread.ofPlatform().daemon().start(reshard);
    return reshard;
  }

  private static JoinTimer.State poll(Address node, Future<String> reshard) {
    String size = RedisProbe.ask(node, "DBSIZE");
    long copies = size.matches("\\d+") ? Long.parseLong(size) : 0;
    return new JoinTimer.State(true, copies, reshard.isDone() ? 1 : 0, reshard.isDone());
  }
}
