package io.starling.node.server;

import io.starling.node.client.server.Parameter;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.partition.PartitionSettings;
import io.starling.node.settings.BalanceSettings;
import io.starling.node.settings.ClusterPortSettings;
import io.starling.node.settings.ClusterSettings;
import io.starling.node.settings.DurabilitySettings.Durability;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.SentinelPorts;
import io.starling.node.settings.Setting;
import io.starling.node.settings.TlsFiles;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of CONFIG that tell how the node was started, under the names of its settings, and under
 * those that Redis has for the same thing. None of them can change while it runs; none is secret.
 */
final class NodeParameters {
  private NodeParameters() {}

  static List<Parameter> of(NodeSettings settings, ClusterMetadata facts) {
    TlsFiles clients = settings.security().clientTls();
    TlsFiles peers = settings.security().peerTls();
    TlsFiles admin = settings.security().adminTls();
    return Stream.of(
            network(settings.network()),
            tls(clients, Setting.TLS_CERT, Setting.TLS_KEY, Setting.TLS_CLIENT_CA),
            tls(peers, Setting.PEER_TLS_CERT, Setting.PEER_TLS_KEY, Setting.PEER_TLS_CA),
            List.of(
                fixed(Setting.PEER_MAC, written(settings.security().peerMac())),
                fixed(Setting.ADMIN_AUTH, written(settings.security().adminAuth())),
                fixed(Setting.ADMIN_TLS_CERT, admin == null ? "" : admin.certificate()),
                fixed(Setting.ADMIN_TLS_KEY, admin == null ? "" : admin.key())),
            cluster(settings.cluster(), facts),
            disk(settings),
            balance(settings.balance()),
            partition(settings.balance().partition()),
            List.of(
                fixed(Setting.SCALE_LEAD_TIME, millis(settings.scaling().leadTime())),
                fixed(Setting.SCALE_IN_DELAY, millis(settings.scaling().scaleInDelay()))),
            List.of(fixed(Setting.KEY_PATTERNS, settings.keyPatterns())),
            clientMoves(settings),
            clusterPort(settings.clusterPort()),
            process(settings))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Parameter> network(NetworkSettings network) {
    return List.of(
        fixed(Setting.BIND, network.bind().getHostAddress()),
        fixed(Setting.PORT, network.port()),
        fixed(Setting.CLUSTER_PORT, network.clusterPort()),
        fixed(Setting.PEER_PORT, network.peerPort()),
        fixed(Setting.ADMIN_PORT, network.adminPort()),
        fixed(Setting.AGENT_PORT, network.agentPort()),
        fixed(Setting.ADVERTISE, network.advertise()),
        fixed(Setting.ADVERTISE_PORT, network.advertisedPorts().port()),
        fixed(Setting.ADVERTISE_CLUSTER_PORT, network.advertisedPorts().clusterPort()),
        fixed(Setting.ADVERTISE_PEER_PORT, network.advertisedPorts().peerPort()),
        fixed(Setting.ADVERTISE_ADMIN_PORT, network.advertisedPorts().adminPort()),
        fixed(Setting.ADMIN_HOSTS, String.join(",", network.adminHosts())),
        fixed(
            Setting.SEED,
            network.seeds().stream().map(HostAndPort::toString).collect(Collectors.joining(","))),
        fixed(Setting.BOOTSTRAP_EXPECT, network.bootstrapExpect()),
        fixed(Setting.ZONE, network.zone()));
  }

  private static List<Parameter> clientMoves(NodeSettings settings) {
    SentinelPorts ports = settings.network().sentinelPorts();
    return List.of(
        fixed(Setting.SENTINEL_NAMES, settings.sentinelNames()),
        fixed(Setting.SENTINEL_PORT, ports.sentinel()),
        fixed(Setting.REPLICA_PORT, ports.replica()),
        fixed(Setting.ADVERTISE_SENTINEL_PORT, ports.advertisedSentinel()),
        fixed(Setting.ADVERTISE_REPLICA_PORT, ports.advertisedReplica()),
        fixed(Setting.MAINT_NOTIFICATIONS, written(settings.clientMoves().notifies())),
        fixed(Setting.CLOSE_FOR_LOAD, settings.clientMoves().closesForLoad() ? "yes" : "no"));
  }

  private static List<Parameter> tls(
      @Nullable TlsFiles files, Setting certificate, Setting key, Setting authorities) {
    return List.of(
        fixed(certificate, files == null ? "" : files.certificate()),
        fixed(key, files == null ? "" : files.key()),
        fixed(authorities, files == null ? "" : orEmpty(files.authorities())));
  }

  private static List<Parameter> cluster(ClusterSettings cluster, ClusterMetadata facts) {
    return List.of(
        fixed(Setting.REPLICAS, cluster.replicas()),
        fixed(Setting.SEGMENTS, facts.layout().segmentCount()),
        fixed(Setting.LEASE, millis(facts.lease())),
        fixed(Setting.WRITE_LEVEL, written(cluster.levels().write())),
        fixed(Setting.READ_LEVEL, written(cluster.levels().read())));
  }

  private static List<Parameter> disk(NodeSettings settings) {
    Durability durability = settings.durability().durability();
    String directory = settings.data().directory().toString();
    return List.of(
        fixed(Setting.DATA, directory),
        Parameter.fixed("dir", () -> directory),
        fixed(Setting.DURABILITY, written(durability)),
        Parameter.fixed("appendfsync", () -> durability == Durability.SYNC ? "always" : "everysec"),
        fixed(Setting.DISK_RESERVE, settings.durability().diskReserveBytes()),
        fixed(Setting.RESERVE, settings.memory().reserveBytes()),
        fixed(Setting.COMPARE_INTERVAL, millis(settings.audits().compare())),
        fixed(Setting.SCRUB_INTERVAL, millis(settings.audits().scrub())));
  }

  private static List<Parameter> balance(BalanceSettings balance) {
    return List.of(
        fixed(Setting.CAPACITY, balance.capacity().written()),
        fixed(Setting.BALANCE_ON, written(balance.balanceOn())),
        fixed(Setting.STRATEGY, written(balance.strategy())),
        fixed(Setting.NODE_THRESHOLD, percent(balance.nodeThreshold())),
        fixed(Setting.CONFIDENCE, percent(OptionalDouble.of(balance.confidence()))),
        fixed(Setting.SEGMENT_THRESHOLD, percent(balance.segmentThreshold())),
        fixed(Setting.FORECAST_HORIZON, millis(balance.forecastHorizon())),
        Parameter.fixed("foresee", () -> millis(balance.forecastHorizon())),
        fixed(Setting.FORECAST_INTERVAL, millis(balance.forecastInterval())),
        fixed(Setting.MAX_ADDED_LATENCY, millis(balance.addedLatencyMax())),
        fixed(Setting.RAMP, millis(balance.ramp())),
        fixed(Setting.PROBATION, millis(balance.probation())),
        fixed(Setting.EVACUATION, millis(balance.evacuation())),
        fixed(Setting.WARM_UP, millis(balance.warmUp())),
        fixed(Setting.GRACE, millis(balance.grace())));
  }

  private static List<Parameter> partition(PartitionSettings partition) {
    return List.of(
        fixed(Setting.LEARN_GROUPS, partition.learnsGroups() ? "yes" : "no"),
        fixed(Setting.AUTO_SPLIT, partition.splits() ? "yes" : "no"),
        fixed(Setting.SPLIT_LOAD, percent(OptionalDouble.of(partition.loadMax()))),
        fixed(Setting.SPLIT_SIZE, partition.bytesMax()),
        fixed(Setting.MERGE_AFTER, millis(partition.mergeAfter())));
  }

  private static List<Parameter> clusterPort(ClusterPortSettings port) {
    return List.of(
        fixed(Setting.CLUSTER_SLOTS_REPLICAS, written(port.replicas())),
        fixed(Setting.CLUSTER_SCAN_WINDOW, millis(port.scanWindow())));
  }

  private static String percent(OptionalDouble fraction) {
    return fraction.isPresent() ? (float) (100 * fraction.getAsDouble()) + "%" : "";
  }

  private static List<Parameter> process(NodeSettings settings) {
    return List.of(
        fixed(Setting.LOOPS, settings.process().loops()),
        fixed(Setting.CPU_REQUEST, settings.process().cpuRequestMillis() + "m"),
        fixed(Setting.METRICS_SEGMENTS, settings.process().metricsSegments()),
        fixed(Setting.IO_URING, written(settings.process().ioUring())),
        fixed(Setting.COMPRESSION, settings.data().compression().name().toLowerCase(Locale.ROOT)),
        fixed(Setting.READ_LEASES, settings.readLeases() ? "yes" : "no"),
        fixed(Setting.KEEP_DRAIN, settings.process().keepsDrain() ? "yes" : "no"),
        fixed(Setting.STOP_TIMEOUT, millis(settings.process().stopTimeout())));
  }

  private static Parameter fixed(Setting setting, Object value) {
    return Parameter.fixed(setting.settingName(), value::toString);
  }

  private static Object orEmpty(@Nullable Object value) {
    return value == null ? "" : value;
  }

  private static String written(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String millis(Duration time) {
    return time.toMillis() + "ms";
  }
}
