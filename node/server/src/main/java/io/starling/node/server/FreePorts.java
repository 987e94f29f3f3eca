package io.starling.node.server;

import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Looks whether the ports of a node can be had, before it founds or joins a cluster: a first start
 * that fails must leave nothing behind that the second one goes on with.
 */
final class FreePorts {
  private FreePorts() {}

  /**
   * Takes each port and gives it back; nobody can connect meanwhile.
   *
   * @throws IOException if one cannot be had; says which setting names it
   */
  static void require(NetworkSettings network) throws IOException {
    require(network.bind(), network.port(), Setting.PORT);
    require(network.bind(), network.clusterPort(), Setting.CLUSTER_PORT);
    require(network.bind(), network.peerPort(), Setting.PEER_PORT);
    require(network.bind(), network.adminPort(), Setting.ADMIN_PORT);
    require(network.bind(), network.agentPort(), Setting.AGENT_PORT);
    require(network.bind(), network.sentinelPorts().sentinel(), Setting.SENTINEL_PORT);
    require(network.bind(), network.sentinelPorts().replica(), Setting.REPLICA_PORT);
  }

  private static void require(InetAddress bind, int port, Setting setting) throws IOException {
    if (port == 0) {
      return;
    }
    StandardProtocolFamily family =
        bind instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    try (SocketChannel probe = SocketChannel.open(family)) {
      probe.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      probe.bind(new InetSocketAddress(bind, port));
    } catch (IOException taken) {
      throw new IOException(
          "cannot listen on %s port %d, the %s"
              .formatted(bind.getHostAddress(), port, setting.flag()),
          taken);
    }
  }
}
