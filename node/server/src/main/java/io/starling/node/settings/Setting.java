package io.starling.node.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Every setting of a node, in the order in which help and documents list them. Its name is that of
 * the constant, in lower case with hyphens. A name that Redis has for the same thing is kept.
 */
public enum Setting {
  DATA(Group.DATA, "DIR", "", "Data directory. Each node needs its own."),

  BIND(Group.NETWORK, "ADDRESS", "127.0.0.1", "Address that all ports listen on."),
  PORT(Group.NETWORK, "PORT", "6379", "Port for plain Redis clients. Any node serves any key."),
  CLUSTER_PORT(Group.NETWORK, "PORT", "7379", "Port for Redis Cluster clients."),
  PEER_PORT(Group.NETWORK, "PORT", "7946", "Port for traffic between nodes."),
  ADMIN_PORT(Group.NETWORK, "PORT", "9379", "Port for health, metrics and status over HTTP."),
  AGENT_PORT(Group.NETWORK, "PORT", "0", "Port for HAProxy agent checks; 0 disables it."),
  SENTINEL_PORT(
      Group.NETWORK, "PORT", "0", "Port that answers as a Redis Sentinel; 0 disables it."),
  REPLICA_PORT(
      Group.NETWORK,
      "PORT",
      "0",
      "Like port, but reports the role of a replica, for Sentinel clients; 0 disables it."),
  ADVERTISE(
      Group.NETWORK,
      "HOST",
      "",
      "Address that clients and peers use to reach this node. Default: the bind address."),
  ADVERTISE_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to the plain port. Default: the same port."),
  ADVERTISE_CLUSTER_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to cluster-port. Default: the same port."),
  ADVERTISE_PEER_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to peer-port. Default: the same port."),
  ADVERTISE_ADMIN_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to admin-port. Default: the same port."),
  ADVERTISE_SENTINEL_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to sentinel-port. Default: the same port."),
  ADVERTISE_REPLICA_PORT(
      Group.NETWORK,
      "PORT",
      "",
      "External port that NAT maps to replica-port. Default: the same port."),
  ADMIN_HOSTS(
      Group.NETWORK,
      "NAME,...",
      "",
      "Additional names that the admin API accepts in the Host header."),
  SEED(
      Group.NETWORK,
      "HOST:PORT,...",
      "",
      "Peer addresses of nodes to join. Without a seed, an empty node creates a cluster."),
  BOOTSTRAP_EXPECT(
      Group.NETWORK,
      "COUNT",
      "0",
      "Create a cluster once this many empty nodes and all seeds respond; 0 only joins."),
  ZONE(
      Group.NETWORK,
      "NAME",
      "default",
      "Failure domain of this node, such as a rack or an availability zone."),

  SECRET(
      Group.SECURITY,
      "TEXT",
      "",
      "Secret shared by all nodes. Prefer secret-file: other users can see flags."),
  SECRET_FILE(
      Group.SECURITY, "FILE", "", "File with the shared secret. It is reread when it changes."),
  PASSWORD(
      Group.SECURITY,
      "TEXT",
      "",
      "Password that clients send with AUTH. Default: the shared secret."),
  PASSWORD_FILE(
      Group.SECURITY, "FILE", "", "File with the password. It is reread when it changes."),
  ADMIN_AUTH(
      Group.SECURITY,
      "WHEN",
      "remote",
      "When admin actions need the secret: always, or remote (not directly from 127.0.0.1 or ::1)."),
  TLS_CERT(
      Group.SECURITY, "FILE", "", "Certificate chain (PEM). If set, all client ports require TLS."),
  TLS_KEY(Group.SECURITY, "FILE", "", "Private key (PEM, unencrypted) of tls-cert."),
  TLS_CLIENT_CA(
      Group.SECURITY,
      "FILE",
      "",
      "CA certificates (PEM). If set, clients need a certificate signed by one of them."),
  ADMIN_TLS_CERT(
      Group.SECURITY,
      "FILE",
      "",
      "Certificate chain (PEM). If set, the admin port serves only HTTPS."),
  ADMIN_TLS_KEY(Group.SECURITY, "FILE", "", "Private key (PEM, unencrypted) of admin-tls-cert."),
  PEER_TLS_CERT(
      Group.SECURITY, "FILE", "", "Certificate chain (PEM) for mutual TLS between nodes."),
  PEER_TLS_KEY(Group.SECURITY, "FILE", "", "Private key (PEM, unencrypted) of peer-tls-cert."),
  PEER_TLS_CA(
      Group.SECURITY,
      "FILE",
      "",
      "CA certificates (PEM) that verify the certificates of other nodes."),
  PEER_MAC(
      Group.SECURITY,
      "NAME",
      "siphash",
      "How frames between nodes are authenticated: siphash, or hmac where HMAC-SHA256 is required."),

  REPLICAS(
      Group.CLUSTER,
      "COUNT",
      "3",
      "Copies of each segment, an odd number. Inherited from the cluster if not set."),
  SEGMENTS(Group.CLUSTER, "COUNT", "256", "Number of segments in a new cluster, a power of two."),
  LEASE(Group.CLUSTER, "TIME", "600ms", "Duration of a primary's lease in a new cluster."),
  WRITE_LEVEL(
      Group.CLUSTER,
      "LEVEL",
      "quorum",
      "Copies that must acknowledge a write: quorum, one or all. Inherited if not set."),
  READ_LEVEL(
      Group.CLUSTER,
      "LEVEL",
      "primary",
      "Copy that serves a read: primary (never stale) or one. Inherited if not set."),

  MAXMEMORY(
      Group.MEMORY,
      "BYTES",
      "0",
      "Memory limit for entries on this node; 0 means limited only by the disk."),
  MAXMEMORY_POLICY(
      Group.MEMORY,
      "POLICY",
      "noeviction",
      "Eviction policy at maxmemory: noeviction, allkeys-lru, allkeys-lfu, allkeys-random,"
          + " volatile-lru, volatile-lfu, volatile-random or volatile-ttl."),
  COMPRESSION(
      Group.MEMORY,
      "yes|no|always",
      "yes",
      "Store strings of 512 bytes or more with LZ4 if that saves a quarter. always is for tests."),
  RESERVE(
      Group.MEMORY,
      "BYTES",
      "256mb",
      "Minimum space for incoming segments, in addition to maxmemory. Grows as needed."),

  DURABILITY(
      Group.DURABILITY,
      "WHEN",
      "everysec",
      "When writes are synced to disk: sync (before the acknowledgement) or everysec."),
  DISK_RESERVE(
      Group.DURABILITY,
      "BYTES",
      "256mb",
      "Writes are refused while free disk space is below this."),
  COMPARE_INTERVAL(
      Group.DURABILITY,
      "TIME",
      "10m",
      "Interval between anti-entropy comparisons of a segment's copies."),
  SCRUB_INTERVAL(
      Group.DURABILITY,
      "TIME",
      "1s",
      "Interval at which each event loop checks a slice of one copy for corruption."),

  CAPACITY(
      Group.BALANCE,
      "SIZE",
      "1",
      "Node capacity: a factor of the machine, or cpu=2,memory=4g,disk=1t,network=1g,disk-io=200m."),
  BALANCE_ON(
      Group.BALANCE,
      "RESOURCE",
      "dominant",
      "Resource to balance across nodes: dominant, cpu, memory, disk, network or disk-io."),
  STRATEGY(
      Group.BALANCE,
      "NAME",
      "balanced",
      "Balancing strategy: conservative, balanced or aggressive."),
  NODE_THRESHOLD(
      Group.BALANCE,
      "PERCENT",
      "",
      "Utilisation above which a node sheds load. Default: set by the strategy."),
  SEGMENT_THRESHOLD(
      Group.BALANCE,
      "PERCENT",
      "",
      "Share of this node's capacity above which a segment is shed. Default: none."),
  CONFIDENCE(
      Group.BALANCE,
      "PERCENT",
      "90",
      "Required probability that a node stays within its limits. Higher values act earlier."),
  FORECAST_HORIZON(
      Group.BALANCE,
      "TIME",
      "1h",
      "How far ahead of forecast load segments start to move; 0s uses current load only."),
  FORECAST_INTERVAL(Group.BALANCE, "TIME", "15m", "Interval between load forecasts for a segment."),
  KEY_PATTERNS(
      Group.BALANCE,
      "PATTERN,...",
      "",
      "Patterns such as tenant:<tenant>:*. Load is reported and forecast by each placeholder's values."),
  SCALE_LEAD_TIME(Group.BALANCE, "TIME", "15m", "Time to start an empty node."),
  SCALE_IN_DELAY(Group.BALANCE, "TIME", "5m", "Wait before advising fewer nodes."),
  MAX_ADDED_LATENCY(
      Group.BALANCE,
      "TIME",
      "5ms",
      "Maximum request latency that moving an unhealthy segment to another node may add."),
  MOVE_BANDWIDTH(
      Group.BALANCE,
      "BYTES",
      "1g",
      "Bandwidth limit for moves to and from this node, in bytes per second."),
  MOVE_BANDWIDTH_MIN(
      Group.BALANCE,
      "BYTES",
      "0",
      "Bytes per second that moves may use even if that delays clients."),
  REPAIR_GOAL(
      Group.BALANCE,
      "TIME",
      "10m",
      "Time in which missing or endangered copies should be replaced, once that starts."),
  RAMP(
      Group.BALANCE,
      "TIME",
      "2s",
      "Time over which a segment's reads shift to a new primary; 0s is immediate."),
  PROBATION(
      Group.BALANCE,
      "TIME",
      "30s",
      "How long the old copy is kept after a move, so that the move can be rolled back."),
  EVACUATION(
      Group.BALANCE,
      "TIME",
      "10s",
      "Time over which a node at risk of failure hands over primary roles; 0s is immediate."),
  LEARN_GROUPS(
      Group.BALANCE,
      "yes|no",
      "yes",
      "Group a key prefix when its transactions keep crossing segments."),
  AUTO_SPLIT(
      Group.BALANCE,
      "yes|no",
      "yes",
      "Split segments that exceed a limit, and merge them again when they are cold."),
  SPLIT_LOAD(
      Group.BALANCE,
      "PERCENT",
      "50",
      "Share of one event loop above which a segment is split, and a prefix is not grouped."),
  SPLIT_SIZE(
      Group.BALANCE,
      "BYTES",
      "1gb",
      "Size above which a segment is split, and a prefix is not grouped."),
  MERGE_AFTER(
      Group.BALANCE,
      "TIME",
      "25h",
      "How long two parts of a split must stay cold before they are merged."),
  WARM_UP(
      Group.BALANCE,
      "TIME",
      "14s",
      "Time over which a new or restarted node receives primary roles; 0s is immediate."),
  GRACE(
      Group.BALANCE,
      "TIME",
      "60s",
      "How long a node may be down before its copies are replaced on other nodes."),

  MAXCLIENTS(
      Group.CLIENTS,
      "COUNT",
      "10000",
      "Maximum number of client connections, across all client ports."),
  CLIENT_QUERY_BUFFER_LIMIT(
      Group.CLIENTS,
      "BYTES",
      "64mb",
      "Maximum unprocessed input of a connection. A large request that is being received does not count."),
  CLIENT_OUTPUT_BUFFER_LIMIT(
      Group.CLIENTS, "BYTES", "64mb", "Close a connection whose unread replies exceed this size."),
  TIMEOUT(
      Group.CLIENTS,
      "TIME",
      "0",
      "Close a connection that is idle for this long; 0 disables the timeout."),
  ORDERING(
      Group.CLIENTS,
      "MODE",
      "default",
      "default, or strict: a connection runs one command at a time, and MSET and DEL are atomic."),
  ISOLATE_MSET(
      Group.CLIENTS,
      "yes|no",
      "no",
      "An MSET across segments locks its keys, so that two never leave a mix."),
  READ_LEASES(
      Group.CLIENTS,
      "yes|no",
      "yes",
      "Backups answer linearizable reads of segments that are mostly read. Writes then wait for them."),
  CLUSTER_SLOTS_REPLICAS(
      Group.CLIENTS,
      "WHEN",
      "auto",
      "Whether CLUSTER SLOTS lists replicas: always, never, or auto (not to ioredis and node-redis)."),
  CLUSTER_SCAN_WINDOW(
      Group.CLIENTS,
      "TIME",
      "5m",
      "How long SCAN on the cluster port includes a segment after its primary role left this node."),

  NOTIFY_KEYSPACE_EVENTS(
      Group.CLIENTS, "LETTERS", "", "Keyspace events to publish, such as Ex; none if empty."),
  SENTINEL_NAMES(Group.CLIENTS, "NAME,...", "mymaster", "Service names that Sentinel clients use."),
  MAINT_NOTIFICATIONS(
      Group.CLIENTS,
      "WHOM",
      "",
      "Whether MOVING sends clients to a node's address: yes, no or returning. Default: yes; no with agent-port."),
  CLOSE_FOR_LOAD(
      Group.CLIENTS,
      "yes|no",
      "no",
      "A node that its clients overload also closes connections that cannot be told to move."),
  SLOWLOG_LOG_SLOWER_THAN(
      Group.CLIENTS,
      "MICROS",
      "10000",
      "Duration from which SLOWLOG records a command; 0 records all, -1 none."),
  SLOWLOG_MAX_LEN(Group.CLIENTS, "COUNT", "128", "Entries kept by SLOWLOG."),
  LATENCY_MONITOR_THRESHOLD(
      Group.CLIENTS, "MILLIS", "0", "Duration from which LATENCY records a spike; 0 records none."),
  LATENCY_TRACKING(Group.CLIENTS, "yes|no", "yes", "Keep a latency histogram per command."),
  LATENCY_TRACKING_INFO_PERCENTILES(
      Group.CLIENTS,
      "LIST",
      "50 99 99.9",
      "Percentiles in INFO latencystats, separated by spaces."),

  PROTO_MAX_BULK_LEN(
      Group.LARGE_REQUESTS,
      "BYTES",
      "512mb",
      "Maximum size of a string, an element or an argument."),
  LARGE_REQUEST_MEMORY(
      Group.LARGE_REQUESTS,
      "BYTES",
      "0",
      "Heap that large requests and their replies share; 0 means three eighths of the heap."),
  SCRIPT_MEMORY_LIMIT(Group.LARGE_REQUESTS, "BYTES", "256mb", "Memory that one script may use."),
  SCRIPT_TIME_LIMIT(
      Group.LARGE_REQUESTS, "TIME", "5s", "CPU time after which a script is stopped."),
  LOCK_TIMEOUT(
      Group.LARGE_REQUESTS,
      "TIME",
      "5m",
      "How long a command waits for keys that a large request has locked."),

  LOOPS(
      Group.PROCESS,
      "COUNT",
      "0",
      "Number of event loops; 0 means one per two processors, or per two cores of cpu-request."),
  CPU_REQUEST(Group.PROCESS, "CORES", "0", "Reserved CPU, such as 2 or 500m; 0 means all."),
  METRICS_SEGMENTS(
      Group.PROCESS,
      "COUNT",
      "16",
      "Maximum number of segments in each per-segment metric; 0 for none."),
  IO_URING(
      Group.PROCESS,
      "WHEN",
      "auto",
      "Whether sockets use io_uring: auto (on Linux 6.15 or later, if permitted) or never."),
  KEEP_DRAIN(Group.PROCESS, "yes|no", "yes", "Whether a drain goes on after a restart."),
  STOP_TIMEOUT(
      Group.PROCESS,
      "TIME",
      "20s",
      "Maximum time for a shutdown: to hand over primary roles and copies that a majority needs, and to write buffers back.");

  private final Group group;
  private final String name;
  private final String placeholder;
  private final String defaultText;
  private final String meaning;

  Setting(Group group, String placeholder, String defaultText, String meaning) {
    this.group = group;
    this.name = name().toLowerCase(Locale.ROOT).replace('_', '-');
    this.placeholder = placeholder;
    this.defaultText = defaultText;
    this.meaning = meaning;
  }

  /** The setting of a name in the configuration file. */
  public static Optional<Setting> named(String name) {
    return Arrays.stream(values()).filter(setting -> setting.names().contains(name)).findFirst();
  }

  public Group group() {
    return group;
  }

  /** The name in the configuration file, such as {@code cluster-port}. */
  public String settingName() {
    return name;
  }

  /** All accepted names: the current one, then those of earlier releases. */
  public List<String> names() {
    return this == FORECAST_HORIZON ? List.of(name, "foresee") : List.of(name);
  }

  /** The name on the command line, such as {@code --cluster-port}. */
  public String flag() {
    return "--" + name;
  }

  /** The name in the environment, such as {@code STARLING_CLUSTER_PORT}. */
  public String variable() {
    return variable(name);
  }

  static String variable(String name) {
    return "STARLING_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** What stands for the value in help, such as {@code PORT}. */
  public String placeholder() {
    return placeholder;
  }

  /** The value when nobody gives one; empty for none. */
  public String defaultText() {
    return defaultText;
  }

  /** One sentence for people. */
  public String meaning() {
    return meaning;
  }

  /** Whether the value must never be shown. */
  public boolean secret() {
    return this == SECRET || this == PASSWORD;
  }
}
