package io.starling.chaos.harness.load;

import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.node.bench.Target;
import io.starling.node.settings.HostAndPort;
import java.util.List;

/** The servers that a {@link BenchLoad} connects to, among a cluster's current members. */
public final class Endpoints {
  private Endpoints() {}

  /** Plain clients of the first server, which wait for this many replicas after each write. */
  public static Target first(ClusterUnderTest servers, int waitFor) {
    return new Target(
        addresses(servers, ClientPort.ANY_KEY).subList(0, 1), false, servers.password(), waitFor);
  }

  /** Plain clients, spread evenly over the servers. */
  public static Target any(ClusterUnderTest servers) {
    return new Target(addresses(servers, ClientPort.ANY_KEY), false, servers.password(), 0);
  }

  /** Cluster clients, which wait for this many replicas after each write. */
  public static Target primaries(ClusterUnderTest servers, int waitFor) {
    return new Target(addresses(servers, ClientPort.CLUSTER), true, servers.password(), waitFor);
  }

  private static List<HostAndPort> addresses(ClusterUnderTest servers, ClientPort port) {
    return servers.members().stream()
        .map(member -> member.server().address(port))
        .map(address -> new HostAndPort(address.host(), address.port()))
        .toList();
  }
}
