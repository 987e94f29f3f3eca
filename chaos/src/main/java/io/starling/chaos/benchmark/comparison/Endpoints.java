package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.node.bench.Target;
import io.starling.node.settings.HostAndPort;
import java.util.List;

/** Where load on servers goes. */
final class Endpoints {
  private Endpoints() {}

  /** Plain clients of the first server alone. */
  static Target first(ClusterUnderTest servers) {
    return first(servers, 0);
  }

  /**
   * Plain clients of the first server alone, who wait for replicas after each write.
   *
   * @param waitFor replicas
   */
  static Target first(ClusterUnderTest servers, int waitFor) {
    List<Address> all = servers.addresses(ClientPort.ANY_KEY);
    return new Target(List.of(hostAndPort(all.getFirst())), false, null, waitFor);
  }

  /** Plain clients of every server, evenly. */
  static Target any(ClusterUnderTest servers) {
    return of(servers, ClientPort.ANY_KEY, 0);
  }

  /** Cluster clients, who ask the primary of each key. */
  static Target primaries(ClusterUnderTest servers) {
    return primaries(servers, 0);
  }

  /**
   * Cluster clients, who wait for replicas after each write.
   *
   * @param waitFor replicas
   */
  static Target primaries(ClusterUnderTest servers, int waitFor) {
    return of(servers, ClientPort.CLUSTER, waitFor);
  }

  private static Target of(ClusterUnderTest servers, ClientPort port, int waitFor) {
    List<HostAndPort> all = servers.addresses(port).stream().map(Endpoints::hostAndPort).toList();
    return new Target(all, port == ClientPort.CLUSTER, null, waitFor);
  }

  private static HostAndPort hostAndPort(Address address) {
    return new HostAndPort(address.host(), address.port());
  }
}
