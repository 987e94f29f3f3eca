package io.starling.node.settings;

import io.starling.gossip.bootstrap.FounderElection;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Where this node listens and whom it looks for.
 *
 * @param bind the address of all ports
 * @param port for plain Redis clients
 * @param clusterPort for Redis Cluster clients
 * @param peerPort for the other nodes
 * @param adminPort for HTTP
 * @param agentPort for HAProxy agent checks; 0: disabled
 * @param sentinelPorts for Sentinel clients
 * @param advertise the host that other nodes and cluster clients are told to use
 * @param advertisedPorts the ports that they are told to use
 * @param adminHosts further host names that the admin API accepts
 * @param seeds peer addresses to join at; empty: found a cluster if the data directory is empty
 * @param bootstrapExpect how many empty nodes it takes to elect a founder; 0: no election
 * @param zone what fails together with this node
 */
public record NetworkSettings(
    InetAddress bind,
    int port,
    int clusterPort,
    int peerPort,
    int adminPort,
    int agentPort,
    SentinelPorts sentinelPorts,
    String advertise,
    AdvertisedPorts advertisedPorts,
    List<String> adminHosts,
    List<HostAndPort> seeds,
    int bootstrapExpect,
    String zone) {
  private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final int SEEDS_MAX = 64;

  public NetworkSettings {
    seeds = List.copyOf(seeds);
    adminHosts = List.copyOf(adminHosts);
    checkPorts(port, clusterPort, peerPort, adminPort);
    Range.check(Setting.AGENT_PORT, agentPort, 0, 65_535);
    List<Integer> taken = new ArrayList<>(List.of(port, clusterPort, peerPort, adminPort));
    checkOptional(Setting.AGENT_PORT, agentPort, taken);
    checkOptional(Setting.SENTINEL_PORT, sentinelPorts.sentinel(), taken);
    checkOptional(Setting.REPLICA_PORT, sentinelPorts.replica(), taken);
    checkPorts(advertisedPorts);
    if (seeds.size() > SEEDS_MAX) {
      throw new InvalidSettingException(
          Setting.SEED, seeds.size() + " seeds exceed the limit of " + SEEDS_MAX);
    }
    Range.check(Setting.BOOTSTRAP_EXPECT, bootstrapExpect, 0, FounderElection.EXPECTED_MAX);
    if (bootstrapExpect > 1 && seeds.isEmpty()) {
      throw new InvalidSettingException(
          Setting.BOOTSTRAP_EXPECT,
          "the nodes need seeds to find each other: give all of them the same --seed list");
    }
    if (!ZONE.matcher(zone).matches()) {
      throw new InvalidSettingException(
          Setting.ZONE,
          "'" + zone + "' is not a zone name: use up to 64 letters, digits, '.', '_' and '-'");
    }
    if (advertise.isEmpty()) {
      throw new InvalidSettingException(
          Setting.ADVERTISE,
          "with bind "
              + bind.getHostAddress()
              + " the node needs an address to advertise: give --advertise HOST");
    }
  }

  private static void checkPorts(int port, int clusterPort, int peerPort, int adminPort) {
    Map<Integer, Setting> taken = new LinkedHashMap<>();
    checkPort(Setting.PORT, port, taken);
    checkPort(Setting.CLUSTER_PORT, clusterPort, taken);
    checkPort(Setting.PEER_PORT, peerPort, taken);
    checkPort(Setting.ADMIN_PORT, adminPort, taken);
  }

  private static void checkOptional(Setting setting, int port, List<Integer> taken) {
    if (port != 0 && taken.contains(port)) {
      throw new InvalidSettingException(
          setting, port + " is already one of this node's ports: choose another");
    }
    taken.add(port);
  }

  private static void checkPorts(AdvertisedPorts advertised) {
    Map<Integer, Setting> taken = new LinkedHashMap<>();
    checkPort(Setting.ADVERTISE_PORT, advertised.port(), taken);
    checkPort(Setting.ADVERTISE_CLUSTER_PORT, advertised.clusterPort(), taken);
    checkPort(Setting.ADVERTISE_PEER_PORT, advertised.peerPort(), taken);
    checkPort(Setting.ADVERTISE_ADMIN_PORT, advertised.adminPort(), taken);
  }

  private static void checkPort(Setting setting, int port, Map<Integer, Setting> taken) {
    Range.check(setting, port, 1, 65_535);
    Setting other = taken.putIfAbsent(port, setting);
    if (other != null) {
      throw new InvalidSettingException(
          setting,
          port + " is already used by " + other.settingName() + ": the four ports must differ");
    }
  }
}
