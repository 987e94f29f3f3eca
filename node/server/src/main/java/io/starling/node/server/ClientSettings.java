package io.starling.node.server;

import io.netty.handler.ssl.SslContext;
import io.starling.node.acl.AccessControl;
import io.starling.node.client.ClientListener;
import io.starling.node.client.ClientPorts;
import io.starling.node.client.acl.AclParameters;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.limits.ClientParameters;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.client.limits.DescriptorLimit;
import io.starling.node.client.server.ConfigurationParameters;
import io.starling.node.client.server.Parameter;
import io.starling.node.client.server.ParameterTable;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.command.LargeLimits;
import io.starling.node.level.NodeLevel;
import io.starling.node.quota.NodeQuota;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** How this node serves clients: what was set at the start, and what CONFIG SET made of it. */
final class ClientSettings {
  private final NodeSettings settings;
  private final ClusterMetadata facts;
  private final NodeQuota quota;
  private final AccessControl access;
  private final AtomicReference<LargeLimits> largeLimits;
  private final AtomicReference<ConnectionSettings> connections;
  private boolean takesLargeRequests;

  ClientSettings(
      NodeSettings settings,
      ClusterMetadata facts,
      NodeQuota quota,
      AccessControl access,
      AtomicReference<LargeLimits> largeLimits) {
    this.largeLimits = largeLimits;
    this.settings = settings;
    this.facts = facts;
    this.quota = quota;
    this.access = access;
    this.connections =
        new AtomicReference<>(
            ConnectionSettings.of(
                    DescriptorLimit.ofThisProcess().fit(settings.clients()),
                    new Credentials(access::users),
                    /* protectedMode= */ true,
                    settings.cluster().levels())
                .withOrdering(settings.ordering())
                .withIsolatedMset(settings.isolatesMset())
                .withZone(settings.network().zone())
                .withLatency(settings.latency()));
  }

  ConnectionSettings connections() {
    return connections.get();
  }

  /** Accepts large requests once the feature level allows them. */
  synchronized void follow(NodeLevel level) {
    takesLargeRequests = level.current() >= FeatureLevel.ELASTIC;
    applyLargeLimits();
  }

  private synchronized void applyLargeLimits() {
    if (takesLargeRequests) {
      connections.updateAndGet(now -> now.withLargeRequests(largeLimits.get().valueBytesMax()));
    }
  }

  ConfigurationParameters parameters(List<Parameter> ofServices) {
    List<Parameter> rows = new ArrayList<>(ClientParameters.of(connections));
    rows.addAll(MemoryParameters.of(quota));
    rows.addAll(NodeParameters.of(settings, facts));
    rows.addAll(AclParameters.of(access));
    rows.addAll(
        LargeRequestParameters.of(
            largeLimits, settings.largeRequests().memoryBytes(), this::applyLargeLimits));
    rows.addAll(ofServices);
    return new ParameterTable(rows);
  }

  void bind(ClientPorts ports, @Nullable SslContext tls) throws IOException {
    NetworkSettings network = settings.network();
    bind(ports, PortMode.PLAIN, network.port(), tls);
    bind(ports, PortMode.CLUSTER, network.clusterPort(), tls);
    bind(ports, PortMode.SENTINEL, network.sentinelPorts().sentinel(), tls);
    bind(ports, PortMode.REPLICA, network.sentinelPorts().replica(), tls);
  }

  private void bind(ClientPorts ports, PortMode mode, int port, @Nullable SslContext tls)
      throws IOException {
    if (port != 0) {
      int _ = ports.bind(new ClientListener(mode, settings.network().bind(), port, tls));
    }
  }
}
