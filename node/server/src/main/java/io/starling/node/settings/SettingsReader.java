package io.starling.node.settings;

import io.netty.util.NetUtil;
import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.partition.PartitionSettings;
import io.starling.node.heap.HeapSize;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.pubsub.KeyspaceEvents;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.Ordering;
import io.starling.node.settings.ClientMoveSettings.Notifies;
import io.starling.node.settings.DurabilitySettings.Durability;
import io.starling.node.settings.ProcessSettings.IoUringUse;
import io.starling.storage.entry.Compression;
import io.starling.storage.eviction.EvictionPolicy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns texts into records, and says of a text that does not fit where it came from. */
final class SettingsReader {
  private static final int DEFAULT_PEER_PORT = Integer.parseInt(Setting.PEER_PORT.defaultText());
  private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}._-]{1,255}");
  private static final String MAPPED_PORTS_HINT =
      ". Mapped ports go in --advertise-port, --advertise-cluster-port, --advertise-peer-port"
          + " and --advertise-admin-port";

  private final SettingSources sources;

  SettingsReader(SettingSources sources) {
    this.sources = sources;
  }

  NodeSettings read() {
    try {
      return new NodeSettings(
          data(),
          network(),
          new SecurityReader(sources).read(),
          cluster(),
          memory(),
          durability(),
          new AuditIntervals(time(Setting.COMPARE_INTERVAL), time(Setting.SCRUB_INTERVAL)),
          balance(),
          new ScalingSettings(time(Setting.SCALE_LEAD_TIME), time(Setting.SCALE_IN_DELAY)),
          parsed(Setting.KEY_PATTERNS, KeyPatterns::parse),
          parsed(Setting.NOTIFY_KEYSPACE_EVENTS, KeyspaceEvents::new),
          parsed(Setting.SENTINEL_NAMES, ServiceNames::parse),
          clientMoves(),
          clients(),
          LargeRequestSettings.parse(
              setting -> sources.value(setting).text(), HeapSize.ofProcess().usableBytes()),
          parsed(Setting.ORDERING, text -> SettingText.choice(text, Ordering.class)),
          parsed(Setting.ISOLATE_MSET, SettingText::yesOrNo),
          parsed(Setting.READ_LEASES, SettingText::yesOrNo),
          LatencySettings.parse(setting -> sources.value(setting).text()),
          clusterPort(),
          process());
    } catch (InvalidSettingException e) {
      throw withOrigin(e);
    }
  }

  private InvalidSettingException withOrigin(InvalidSettingException e) {
    Setting setting = e.setting();
    String origin = sources.value(setting).origin();
    String where = origin.equals(SettingValue.DEFAULT) ? setting.flag() : origin;
    String name = where.equals(setting.flag()) ? "" : " (" + setting.settingName() + ")";
    return new InvalidSettingException(setting, where + name + ": " + e.getMessage());
  }

  private DataSettings data() {
    if (!sources.value(Setting.DATA).present()) {
      throw new InvalidSettingException(
          Setting.DATA, "a node needs a directory for its data: give --data DIR");
    }
    return new DataSettings(
        parsed(Setting.DATA, Path::of),
        parsed(Setting.COMPRESSION, text -> SettingText.choice(text, Compression.class)));
  }

  private NetworkSettings network() {
    InetAddress bind = parsed(Setting.BIND, SettingsReader::address);
    return new NetworkSettings(
        bind,
        count(Setting.PORT),
        count(Setting.CLUSTER_PORT),
        count(Setting.PEER_PORT),
        count(Setting.ADMIN_PORT),
        count(Setting.AGENT_PORT),
        new SentinelPorts(
            count(Setting.SENTINEL_PORT),
            count(Setting.REPLICA_PORT),
            countOr(Setting.ADVERTISE_SENTINEL_PORT, Setting.SENTINEL_PORT),
            countOr(Setting.ADVERTISE_REPLICA_PORT, Setting.REPLICA_PORT)),
        advertise(bind),
        new AdvertisedPorts(
            countOr(Setting.ADVERTISE_PORT, Setting.PORT),
            countOr(Setting.ADVERTISE_CLUSTER_PORT, Setting.CLUSTER_PORT),
            countOr(Setting.ADVERTISE_PEER_PORT, Setting.PEER_PORT),
            countOr(Setting.ADVERTISE_ADMIN_PORT, Setting.ADMIN_PORT)),
        parsed(Setting.ADMIN_HOSTS, text -> items(text).map(name -> host(name, "")).toList()),
        parsed(Setting.SEED, SettingsReader::seeds),
        count(Setting.BOOTSTRAP_EXPECT),
        sources.value(Setting.ZONE).text());
  }

  private String advertise(InetAddress bind) {
    if (sources.value(Setting.ADVERTISE).present()) {
      return parsed(Setting.ADVERTISE, text -> host(text, MAPPED_PORTS_HINT));
    }
    return bind.isAnyLocalAddress() ? "" : bind.getHostAddress();
  }

  /** A host name or IP address without a port. Brackets around an IPv6 address are removed. */
  private static String host(String text, String hint) {
    if (NetUtil.isValidIpV6Address(text)) {
      return text.startsWith("[") ? text.substring(1, text.length() - 1) : text;
    }
    if (!HOST.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a host name or IP address: give one, without a port" + hint);
    }
    return text;
  }

  private int countOr(Setting setting, Setting fallback) {
    return count(sources.value(setting).present() ? setting : fallback);
  }

  private ClusterSettings cluster() {
    WriteLevel write =
        parsed(Setting.WRITE_LEVEL, text -> SettingText.choice(text, WriteLevel.class));
    ReadLevel read = parsed(Setting.READ_LEVEL, text -> SettingText.choice(text, ReadLevel.class));
    return new ClusterSettings(
        count(Setting.REPLICAS),
        count(Setting.SEGMENTS),
        time(Setting.LEASE),
        new Levels(write, read),
        ClusterSettings.INHERITED.stream()
            .filter(each -> !sources.value(each).isDefault())
            .toList());
  }

  private MemorySettings memory() {
    EvictionPolicy policy =
        parsed(Setting.MAXMEMORY_POLICY, text -> SettingText.choice(text, EvictionPolicy.class));
    return new MemorySettings(bytes(Setting.MAXMEMORY), policy, bytes(Setting.RESERVE));
  }

  private DurabilitySettings durability() {
    Durability durability =
        parsed(Setting.DURABILITY, text -> SettingText.choice(text, Durability.class));
    return new DurabilitySettings(durability, bytes(Setting.DISK_RESERVE));
  }

  private BalanceSettings balance() {
    return new BalanceSettings(
        parsed(Setting.CAPACITY, Capacity::parse),
        parsed(Setting.BALANCE_ON, text -> SettingText.choice(text, BalanceOn.class)),
        parsed(Setting.STRATEGY, text -> SettingText.choice(text, Strategy.class)),
        fraction(Setting.NODE_THRESHOLD),
        fraction(Setting.SEGMENT_THRESHOLD),
        parsed(Setting.CONFIDENCE, SettingsReader::confidence),
        time(Setting.FORECAST_HORIZON),
        time(Setting.FORECAST_INTERVAL),
        time(Setting.MAX_ADDED_LATENCY),
        new MoveSettings(
            bytes(Setting.MOVE_BANDWIDTH),
            bytes(Setting.MOVE_BANDWIDTH_MIN),
            time(Setting.REPAIR_GOAL)),
        time(Setting.RAMP),
        time(Setting.PROBATION),
        time(Setting.EVACUATION),
        time(Setting.WARM_UP),
        time(Setting.GRACE),
        partition());
  }

  private PartitionSettings partition() {
    if (bytes(Setting.SPLIT_SIZE) < 1 << 20) {
      throw new InvalidSettingException(Setting.SPLIT_SIZE, "give at least 1mb");
    }
    if (time(Setting.MERGE_AFTER).toSeconds() < 1 || time(Setting.MERGE_AFTER).toDays() > 365) {
      throw new InvalidSettingException(Setting.MERGE_AFTER, "give a time from 1s to 8760h");
    }
    return new PartitionSettings(
        parsed(Setting.LEARN_GROUPS, SettingText::yesOrNo),
        parsed(Setting.AUTO_SPLIT, SettingText::yesOrNo),
        parsed(Setting.SPLIT_LOAD, SettingText::percent),
        bytes(Setting.SPLIT_SIZE),
        time(Setting.MERGE_AFTER));
  }

  private static double confidence(String text) {
    double fraction = SettingText.percent(text);
    if (fraction < 0.5 || fraction >= 1) {
      throw new IllegalArgumentException(
          "'" + text + "' is out of range: give a percentage from 50 to below 100, such as 90");
    }
    return fraction;
  }

  private OptionalDouble fraction(Setting setting) {
    return sources.value(setting).present()
        ? OptionalDouble.of(parsed(setting, SettingText::percent))
        : OptionalDouble.empty();
  }

  private ClientLimits clients() {
    return new ClientLimits(
        count(Setting.MAXCLIENTS),
        bytes(Setting.CLIENT_QUERY_BUFFER_LIMIT),
        bytes(Setting.CLIENT_OUTPUT_BUFFER_LIMIT),
        time(Setting.TIMEOUT));
  }

  /** Behind a load balancer, which the agent port is for, clients may reach no node directly. */
  private ClientMoveSettings clientMoves() {
    Notifies byDefault = count(Setting.AGENT_PORT) == 0 ? Notifies.YES : Notifies.NO;
    return new ClientMoveSettings(
        sources.value(Setting.MAINT_NOTIFICATIONS).present()
            ? parsed(Setting.MAINT_NOTIFICATIONS, text -> SettingText.choice(text, Notifies.class))
            : byDefault,
        parsed(Setting.CLOSE_FOR_LOAD, SettingText::yesOrNo));
  }

  private ClusterPortSettings clusterPort() {
    return new ClusterPortSettings(
        parsed(
            Setting.CLUSTER_SLOTS_REPLICAS,
            text -> SettingText.choice(text, ClusterPortSettings.ReplicaListing.class)),
        time(Setting.CLUSTER_SCAN_WINDOW),
        sources.value(Setting.TLS_CERT).present());
  }

  private ProcessSettings process() {
    int said = count(Setting.LOOPS);
    int requestMillis = parsed(Setting.CPU_REQUEST, SettingText::millicores);
    int processors = Runtime.getRuntime().availableProcessors();
    int loops = said == 0 ? ProcessSettings.defaultLoops(processors, requestMillis) : said;
    IoUringUse ioUring =
        parsed(Setting.IO_URING, text -> SettingText.choice(text, IoUringUse.class));
    return new ProcessSettings(
        loops,
        requestMillis,
        count(Setting.METRICS_SEGMENTS),
        ioUring,
        time(Setting.STOP_TIMEOUT),
        parsed(Setting.KEEP_DRAIN, SettingText::yesOrNo));
  }

  private int count(Setting setting) {
    return parsed(setting, SettingText::count);
  }

  private long bytes(Setting setting) {
    return parsed(setting, SettingText::bytes);
  }

  private Duration time(Setting setting) {
    return parsed(setting, SettingText::time);
  }

  private <T> T parsed(Setting setting, Function<String, T> parser) {
    try {
      return parser.apply(sources.value(setting).text());
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(setting, String.valueOf(e.getMessage()));
    }
  }

  private static InetAddress address(String text) {
    try {
      return InetAddress.getByName(text);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not an address of this machine: give one such as 127.0.0.1 or 0.0.0.0",
          e);
    }
  }

  private static List<HostAndPort> seeds(String text) {
    return items(text).map(seed -> HostAndPort.parse(seed, DEFAULT_PEER_PORT)).toList();
  }

  private static Stream<String> items(String text) {
    return Arrays.stream(text.split(",")).map(String::strip).filter(item -> !item.isEmpty());
  }
}
