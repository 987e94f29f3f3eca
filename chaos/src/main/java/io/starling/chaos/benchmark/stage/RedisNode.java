package io.starling.chaos.benchmark.stage;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.FreePorts;
import io.starling.chaos.harness.process.RedisServer;
import io.starling.chaos.harness.process.ServerUnderTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Redis server outside of any Redis Cluster: a primary, or a replica of one. */
final class RedisNode extends RedisServer {
  private final RedisProduct product;

  private final boolean appendOnly;
  private final @Nullable RedisNode primary;
  private final int replicas;

  private RedisNode(
      RedisProduct product,
      String name,
      Path directory,
      boolean appendOnly,
      @Nullable RedisNode primary,
      int replicas) {
    super(name, directory, new Address("127.0.0.1", FreePorts.find(1).getFirst()));
    this.product = product;
    this.appendOnly = appendOnly;
    this.primary = primary;
    this.replicas = replicas;
  }

  /**
   * A primary, the first, and its replicas.
   *
   * @param appendOnly whether they keep a file, synced each second; otherwise they keep nothing
   */
  static List<ServerUnderTest> group(
      RedisProduct product, int replicas, boolean appendOnly, Path directory) {
    RedisNode primary = new RedisNode(product, "redis1", directory, appendOnly, null, replicas);
    List<ServerUnderTest> group = new ArrayList<>(List.of(primary));
    for (int i = 2; i <= replicas + 1; i++) {
      group.add(new RedisNode(product, "redis" + i, directory, appendOnly, primary, 0));
    }
    return group;
  }

  @Override
  protected String executable() {
    return product.executable();
  }

  @Override
  protected List<String> options() {
    List<String> options = new ArrayList<>(List.of("--appendonly", appendOnly ? "yes" : "no"));
    options.addAll(List.of("--appendfsync", "everysec", "--repl-diskless-sync-delay", "0"));
    if (primary != null) {
      Address of = primary.address();
      options.addAll(List.of("--replicaof", of.host(), Integer.toString(of.port())));
    }
    return options;
  }

  /** All is loaded, the replicas are linked, and the primary sees them so. */
  @Override
  public boolean isReady() {
    if (!isUp()) {
      return false;
    }
    String replication = ask("INFO replication");
    return primary == null
        ? replication.split("state=online", -1).length == replicas + 1
        : replication.contains("master_link_status:up");
  }
}
