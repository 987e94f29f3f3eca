package io.starling.node.client.sentinel;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.reply.Reply;
import io.starling.node.settings.ServiceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * SENTINEL. Every other node is a further Sentinel. With a Sentinel port, those that could be named
 * are also replicas.
 */
public final class SentinelCommands implements ConnectionExtension {

  private static final int NAME = 2;
  private static final Reply NO_MASTER = Arguments.error("No such master with that name");

  private final ServiceDirectory directory;
  private final ClusterView cluster;
  private final boolean hasPort;
  private volatile boolean used;

  /**
   * @param hasPort whether this node has a Sentinel port
   */
  public SentinelCommands(ServiceDirectory directory, ClusterView cluster, boolean hasPort) {
    this.hasPort = hasPort;
    this.directory = directory;
    this.cluster = cluster;
  }

  /** Whether a client has asked this node for a service. */
  public boolean wasUsed() {
    return used;
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    commands.put(
        "sentinel|get-master-addr-by-name",
        ofService(
            (name, node) ->
                Reply.array(
                    Reply.Bulk.of(node.host()),
                    Reply.Bulk.of(Integer.toString(node.ports().plain()))),
            Reply.NIL_ARRAY));
    commands.put("sentinel|master", ofService(this::master, NO_MASTER));
    commands.put("sentinel|sentinels", ofService((name, node) -> sentinels(), NO_MASTER));
    commands.put("sentinel|replicas", ofService((name, node) -> replicas(node), NO_MASTER));
    commands.put("sentinel|slaves", ofService((name, node) -> replicas(node), NO_MASTER));
    commands.put(
        "sentinel|masters", ConnectionCommand.answering((connection, arguments) -> masters()));
    commands.put(
        "sentinel|myid",
        ConnectionCommand.answering(
            (connection, arguments) -> Reply.Bulk.of(ClusterNode.redisId(cluster.self()))));
    if (mode == PortMode.SENTINEL) {
      commands.put("role", ConnectionCommand.answering((connection, arguments) -> role()));
    } else if (hasPort && mode != PortMode.PLAIN) {
      // Redis Insight takes a server that answers SENTINEL for nothing else.
      commands.replaceAll((name, command) ->
          ConnectionCommand.answering(
              (connection, arguments) -> CommandErrors.unknownCommand(arguments)));
    }
    return commands;
  }

  private Reply role() {
    return Reply.array(
        Reply.Bulk.of("sentinel"),
        new Reply.Array(directory.configured().stream().<Reply>map(Reply.Bulk::of).toList()));
  }

  /** The Sentinel section of INFO. */
  public List<String> info() {
    Map<String, ClusterNode> named = directory.named();
    List<String> lines = new ArrayList<>();
    for (String name : directory.configured()) {
      ClusterNode node = named.get(name);
      if (node != null) {
        lines.add(
            "master%d:name=%s,status=ok,address=%s:%d,slaves=%d,sentinels=%d"
                .formatted(
                    lines.size(),
                    name,
                    node.host(),
                    node.ports().plain(),
                    replicasOf(node).size(),
                    otherSentinels().size() + 1));
      }
    }
    lines.addFirst("sentinel_masters:" + lines.size());
    return lines;
  }

  private ConnectionCommand ofService(BiFunction<String, ClusterNode, Reply> answer, Reply ifNone) {
    return ConnectionCommand.answering((connection, arguments) -> {
      String name = Arguments.text(arguments.get(NAME));
      ClusterNode node = lookUp(name);
      return node == null ? ifNone : answer.apply(name, node);
    });
  }

  private @Nullable ClusterNode lookUp(String name) {
    used = true;
    return ServiceNames.isValid(name) ? directory.lookUp(name) : null;
  }

  private Reply masters() {
    List<Reply> all = new ArrayList<>();
    for (String name : directory.configured()) {
      ClusterNode node = lookUp(name);
      if (node != null) {
        all.add(master(name, node));
      }
    }
    return new Reply.Array(all);
  }

  private Reply master(String name, ClusterNode node) {
    return describe(
        name,
        node,
        node.ports().plain(),
        "flags",
        "master",
        "role-reported",
        "master",
        "num-slaves",
        Integer.toString(replicasOf(node).size()),
        "num-other-sentinels",
        Integer.toString(otherSentinels().size()));
  }

  private Reply sentinels() {
    return new Reply.Array(
        otherSentinels().stream()
            .map(node -> describe(node.redisId(), node, sentinelPort(node), "flags", "sentinel"))
            .toList());
  }

  private List<ClusterNode> otherSentinels() {
    return cluster.nodes().stream()
        .filter(node -> !node.id().equals(cluster.self()) && sentinelPort(node) != 0)
        .toList();
  }

  private int sentinelPort(ClusterNode node) {
    return hasPort ? node.ports().sentinel() : node.ports().plain();
  }

  /**
   * Some clients do not fall back to the master, so a node that serves alone is its own replica.
   */
  private List<ClusterNode> replicasOf(ClusterNode master) {
    if (!hasPort) {
      return List.of();
    }
    List<ClusterNode> others =
        directory.eligible().stream().filter(node -> !node.equals(master)).toList();
    return others.isEmpty() && master.ports().replica() != 0 ? List.of(master) : others;
  }

  private Reply replicas(ClusterNode master) {
    return new Reply.Array(replicasOf(master).stream().map(node -> replica(node, master)).toList());
  }

  private static Reply replica(ClusterNode node, ClusterNode master) {
    return describe(
        node.host() + ":" + replicaPort(node),
        node,
        replicaPort(node),
        "flags",
        "slave",
        "role-reported",
        "slave",
        "master-link-status",
        "ok",
        "master-host",
        master.host(),
        "master-port",
        Integer.toString(master.ports().plain()),
        "slave-priority",
        "100",
        "slave-repl-offset",
        "0");
  }

  static int replicaPort(ClusterNode node) {
    return node.ports().replica() == 0 ? node.ports().plain() : node.ports().replica();
  }

  private static Reply describe(String name, ClusterNode node, int port, String... more) {
    Stream<String> identity =
        Stream.of(
            "name",
            name,
            "ip",
            node.host(),
            "port",
            Integer.toString(port),
            "runid",
            node.redisId());
    return new Reply.Pairs(
        Stream.concat(identity, Stream.of(more)).<Reply>map(Reply.Bulk::of).toList());
  }
}
