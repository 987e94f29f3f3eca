package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A member of a Redis Cluster, as a yardstick of the checks of this module. With replicas and no
 * file it loses acknowledged writes by design: they must see that. With a synced file and no
 * replica it is away for as long as its process, but keeps its word: they must not cry out.
 */
public final class RedisClusterMember extends RedisServer {
  private static final int NODE_TIMEOUT_MILLIS = 2_000;

  private final Keeping keeping;

  /** By default it is 10,000 above the client port, where outgoing connections get theirs. */
  private final int busPort = FreePorts.find(1).getFirst();

  private RedisClusterMember(String name, Path directory, Address address, Keeping keeping) {
    super(name, directory, address);
    this.keeping = keeping;
  }

  /** Where the servers of a cluster keep what they acknowledge. */
  public enum Keeping {
    /** In the memory of a master and, a little later, of its replica: half of the servers. */
    REPLICAS(1, "no"),
    /** In a file, synced before the reply; each server is a master without a replica. */
    FILE(0, "always"),
    /** In the memory of a master without a replica, and nowhere else: for measurements. */
    MEMORY(0, "no"),
    /** In the memory of a master and its two replicas: for measurements. */
    THREE_MEMORIES(2, "no"),
    /** In files, synced each second, of a master and its two replicas: for measurements. */
    THREE_FILES(2, "everysec");

    private final int replicas;

    /** As {@code appendfsync} of Redis has it; "no" is without a file. */
    private final String sync;

    Keeping(int replicas, String sync) {
      this.replicas = replicas;
      this.sync = sync;
    }
  }

  /**
   * Servers that are no cluster yet.
   *
   * @param hosts one for each
   */
  public static List<ServerUnderTest> servers(Keeping keeping, List<String> hosts, Path directory) {
    List<Integer> ports = FreePorts.find(hosts.size());
    List<ServerUnderTest> servers = new ArrayList<>();
    for (int i = 0; i < hosts.size(); i++) {
      String name = "redis" + (i + 1);
      Address address = new Address(hosts.get(i), ports.get(i));
      servers.add(new RedisClusterMember(name, directory, address, keeping));
    }
    return servers;
  }

  /** Makes a cluster of servers that run. */
  public static void form(Keeping keeping, List<? extends ServerUnderTest> servers)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("redis-cli", "--cluster", "create"));
    servers.forEach(server -> command.add(server.address(ClientPort.CLUSTER).toString()));
    String replicas = Integer.toString(keeping.replicas);
    command.addAll(List.of("--cluster-replicas", replicas, "--cluster-yes"));
    HostCommand.run(command.toArray(String[]::new));
  }

  @Override
  protected List<String> options() {
    List<String> options = new ArrayList<>(List.of("--cluster-enabled", "yes"));
    options.addAll(List.of("--protected-mode", "no"));
    options.addAll(List.of("--cluster-port", Integer.toString(busPort)));
    options.addAll(List.of("--cluster-node-timeout", Integer.toString(NODE_TIMEOUT_MILLIS)));
    options.addAll(List.of("--cluster-require-full-coverage", "no"));
    String file = keeping.sync.equals("no") ? "no" : "yes";
    options.addAll(List.of("--appendonly", file, "--appendfsync", keeping.sync));
    return options;
  }

  @Override
  public boolean isReady() {
    String replication = ask("INFO replication");
    boolean linked = !replication.contains("master_link_status:down");
    String cluster = ask("CLUSTER INFO");
    return linked
        && cluster.contains("cluster_state:ok")
        && cluster.contains("cluster_slots_ok:16384");
  }
}
