package io.starling.node.server;

import io.starling.node.admin.AdminServer;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.tls.NodeTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the admin port before recovery and joining, so that liveness probes succeed during both.
 *
 * <p>A port conflict is reported later, by {@link #require}: when a node is started twice, "the
 * data directory is in use" is the more useful error.
 */
final class EarlyAdminPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyAdminPort.class);

  private final NodeSettings settings;
  private final NodeTls tls;
  private final NodeSecrets secrets;
  private @Nullable AdminServer server;
  private boolean kept;

  private EarlyAdminPort(NodeSettings settings) throws IOException {
    this.settings = settings;
    this.secrets = new NodeSecrets(settings.security());
    this.tls =
        new NodeTls(settings.security(), !settings.network().seeds().isEmpty(), Instant.now());
  }

  /**
   * @throws IOException if a TLS file is unusable
   */
  static EarlyAdminPort open(NodeSettings settings) throws IOException {
    EarlyAdminPort port = new EarlyAdminPort(settings);
    try {
      port.require().starting("recovering the data directory");
    } catch (IOException conflict) {
      LOG.debug("A port is not available yet", conflict);
    }
    return port;
  }

  /**
   * Returns the listening server.
   *
   * @throws IOException if any of the node's four ports is not available
   */
  AdminServer require() throws IOException {
    if (server == null) {
      NetworkSettings network = settings.network();
      FreePorts.require(network);
      server =
          AdminServer.listen(
              new InetSocketAddress(network.bind(), network.adminPort()),
              Stream.concat(Stream.of(network.advertise()), network.adminHosts().stream()).toList(),
              secrets::forAdmin,
              settings.security().adminAuth(),
              tls.forAdmin().orElse(null));
    }
    return server;
  }

  /** The certificates of all ports, loaded before anything listens. */
  NodeTls tls() {
    return tls;
  }

  NodeSecrets secrets() {
    return secrets;
  }

  /** The node has started, and closes the server and the secrets itself. */
  void keepOpen() {
    kept = true;
  }

  @Override
  public void close() {
    if (kept) {
      return;
    }
    secrets.close();
    if (server != null) {
      server.close();
    }
  }
}
