package io.starling.node.client.sentinel;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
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
 * SENTINEL. Every other node is a further Sentinel, and none is a replica, since each takes writes.
 */
public final class SentinelCommands implements ConnectionExtension {

  private static final int NAME = 2;
  private static final Reply NO_MASTER = Arguments.error("No such master with that name");

  private final ServiceDirectory directory;
  private final ClusterView cluster;
  private volatile boolean used;

  public SentinelCommands(ServiceDirectory directory, ClusterView cluster) {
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
    commands.put("sentinel|replicas", ofService((name, node) -> Reply.EMPTY_ARRAY, NO_MASTER));
    commands.put("sentinel|slaves", ofService((name, node) -> Reply.EMPTY_ARRAY, NO_MASTER));
    commands.put(
        "sentinel|masters", ConnectionCommand.answering((connection, arguments) -> masters()));
    commands.put(
        "sentinel|myid",
        ConnectionCommand.answering(
            (connection, arguments) -> Reply.Bulk.of(ClusterNode.redisId(cluster.self()))));
    return commands;
  }

  private ConnectionCommand ofService(BiFunction<String, ClusterNode, Reply> answer, Reply ifNone) {
    return ConnectionCommand.answering(
        (connection, arguments) -> {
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
        "flags",
        "master",
        "role-reported",
        "master",
        "num-slaves",
        "0",
        "num-other-sentinels",
        Integer.toString(cluster.nodes().size() - 1));
  }

  private Reply sentinels() {
    return new Reply.Array(
        cluster.nodes().stream()
            .filter(node -> !node.id().equals(cluster.self()))
            .map(node -> describe(node.redisId(), node, "flags", "sentinel"))
            .toList());
  }

  private static Reply describe(String name, ClusterNode node, String... more) {
    Stream<String> identity =
        Stream.of(
            "name",
            name,
            "ip",
            node.host(),
            "port",
            Integer.toString(node.ports().plain()),
            "runid",
            node.redisId());
    return new Reply.Pairs(
        Stream.concat(identity, Stream.of(more)).<Reply>map(Reply.Bulk::of).toList());
  }
}
