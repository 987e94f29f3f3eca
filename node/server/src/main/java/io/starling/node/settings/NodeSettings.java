package io.starling.node.settings;

import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.pubsub.KeyspaceEvents;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Ordering;

/**
 * All that an operator said about a node, checked. Protected mode is a rule of this record: without
 * a secret there is no node on an address that others can reach.
 */
public record NodeSettings(
    DataSettings data,
    NetworkSettings network,
    SecuritySettings security,
    ClusterSettings cluster,
    MemorySettings memory,
    DurabilitySettings durability,
    AuditIntervals audits,
    BalanceSettings balance,
    ScalingSettings scaling,
    KeyPatterns keyPatterns,
    KeyspaceEvents keyspaceEvents,
    ServiceNames sentinelNames,
    ClientMoveSettings clientMoves,
    ClientLimits clients,
    LargeRequestSettings largeRequests,
    Ordering ordering,
    boolean isolatesMset,
    boolean readLeases,
    LatencySettings latency,
    ClusterPortSettings clusterPort,
    ProcessSettings process) {
  public NodeSettings {
    if (!network.bind().isLoopbackAddress() && security.secret() == null) {
      throw new InvalidSettingException(
          Setting.BIND,
          network.bind().getHostAddress()
              + " can be reached from other machines, so a secret is needed."
              + " Make one with: head -c 32 /dev/urandom | base64 > starling.secret"
              + " and start every node with --secret-file starling.secret,"
              + " or stay on this machine with --bind 127.0.0.1");
    }
  }

  /**
   * Reads and checks what the sources say.
   *
   * @throws InvalidSettingException for the first setting that is wrong; the message begins with
   *     where it came from and ends with what to do
   */
  public static NodeSettings from(SettingSources sources) {
    return new SettingsReader(sources).read();
  }

  /** The same with what a cluster was founded with, where the operator has said nothing here. */
  public NodeSettings inClusterOf(int replicas, Levels levels) {
    return new NodeSettings(
        data,
        network,
        security,
        cluster.orElse(replicas, levels),
        memory,
        durability,
        audits,
        balance,
        scaling,
        keyPatterns,
        keyspaceEvents,
        sentinelNames,
        clientMoves,
        clients,
        largeRequests,
        ordering,
        isolatesMset,
        readLeases,
        latency,
        clusterPort,
        process);
  }
}
