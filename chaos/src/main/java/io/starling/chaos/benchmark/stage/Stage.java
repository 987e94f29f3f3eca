package io.starling.chaos.benchmark.stage;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.ClusterUnderTest.Formation;
import io.starling.chaos.harness.process.Directories;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.harness.process.HazelcastMember;
import io.starling.chaos.harness.process.RedisClusterMember;
import io.starling.chaos.harness.process.RedisClusterMember.Keeping;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts the servers of one part of the comparison; closing it stops them and deletes their data
 * and logs.
 */
public final class Stage implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

  private final Path directory;
  private final StarlingNode.Program program;
  private final List<Arena> arenas = new ArrayList<>();
  private final List<ClusterUnderTest> otherProducts = new ArrayList<>();
  private int directories;

  /**
   * @param directory for data and logs, of its own
   * @param program of Starling
   */
  public Stage(Path directory, StarlingNode.Program program) {
    this.directory = directory;
    this.program = program;
  }

  /** Nodes of Starling with default settings. */
  public ClusterUnderTest starling(int nodes) throws IOException, InterruptedException {
    return open(program, nodes, /* spares= */ 0);
  }

  /** Three running Starling nodes and a fourth that is not started yet. */
  public ClusterUnderTest starlingWithSpare(boolean oneSession)
      throws IOException, InterruptedException {
    return open(oneSession ? program.inOneSession() : program, 3, /* spares= */ 1);
  }

  private ClusterUnderTest open(StarlingNode.Program used, int nodes, int spares)
      throws IOException, InterruptedException {
    arenas.add(Arena.open(used, nodes, spares, Optional.of(newDirectory())));
    return arenas.getLast().cluster();
  }

  /** The Starling nodes that an earlier part started last on this stage, if all are still ready. */
  public Optional<ClusterUnderTest> leftRunning() {
    return arenas.reversed().stream()
        .findFirst()
        .map(Arena::cluster)
        .filter(cluster -> cluster.members().stream().allMatch(node -> node.server().isReady()));
  }

  /** A stage for servers with a shorter life than this one's. The caller closes it. */
  public Stage nested(String... nodeOptions) throws IOException {
    return new Stage(
        newDirectory(),
        program.withFlags(
            Stream.concat(program.flags().stream(), Stream.of(nodeOptions)).toList()));
  }

  /** A Redis or Valkey with so many replicas. */
  public ClusterUnderTest redis(RedisProduct product, int replicas, boolean appendOnly)
      throws IOException, InterruptedException {
    return start(RedisNode.group(product, replicas, appendOnly, newDirectory()));
  }

  /** A Redis Cluster of three masters with two replicas each, which takes nine processes. */
  public ClusterUnderTest redisCluster(boolean withFiles) throws IOException, InterruptedException {
    Keeping keeping = withFiles ? Keeping.THREE_FILES : Keeping.THREE_MEMORIES;
    return start(
        RedisClusterMember.servers(keeping, onLoopback(9), newDirectory()),
        servers -> RedisClusterMember.form(keeping, servers));
  }

  public static List<String> onLoopback(int servers) {
    return Collections.nCopies(servers, "127.0.0.1");
  }

  /** Three members of Hazelcast that hold three copies. */
  public ClusterUnderTest hazelcast(Hazelcast hazelcast) throws IOException, InterruptedException {
    return start(
        HazelcastMember.cluster(hazelcast.member(Hazelcast.SMALL_HEAP), 2, newDirectory()));
  }

  /** An empty directory, for servers or whatever else a part starts. */
  public Path newDirectory() throws IOException {
    return Files.createDirectories(directory.resolve("cluster" + ++directories));
  }

  public ClusterUnderTest start(List<ServerUnderTest> servers)
      throws IOException, InterruptedException {
    return start(servers, Formation.BY_ITSELF);
  }

  public ClusterUnderTest start(List<ServerUnderTest> servers, Formation formation)
      throws IOException, InterruptedException {
    ClusterUnderTest cluster = ClusterUnderTest.start(servers, formation, null, START_TIMEOUT);
    otherProducts.add(cluster);
    return cluster;
  }

  @Override
  public void close() throws IOException {
    arenas.forEach(Arena::close);
    otherProducts.forEach(ClusterUnderTest::close);
    Directories.delete(directory);
  }
}
