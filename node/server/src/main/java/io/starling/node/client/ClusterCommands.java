package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.integer;
import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterTopology;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.Session;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.settings.ClusterPortSettings;
import io.starling.storage.id.HashSlot;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** CLUSTER and its subcommands, READONLY, READWRITE and ASKING. */
final class ClusterCommands {
  /**
   * Client libraries that keep one role per address. Every node is both a primary and a replica, so
   * with replica reads ioredis is redirected endlessly and node-redis cannot connect. A framework
   * may add a suffix to the name.
   */
  private static final List<String> SINGLE_ROLE_LIBRARIES = List.of("ioredis", "node-redis");

  private final ClusterView view;
  private final WholeKeyspace keyspace;
  private final ClusterPortSettings settings;

  ClusterCommands(ClusterView view, WholeKeyspace keyspace, ClusterPortSettings settings) {
    this.view = view;
    this.keyspace = keyspace;
    this.settings = settings;
  }

  Map<String, ConnectionCommand> all() {
    return Map.ofEntries(
        Map.entry(
            "cluster|info", answering((connection, arguments) -> ClusterTopology.of(view).info())),
        Map.entry(
            "cluster|nodes", answering((connection, arguments) -> topologyFor(connection).nodes())),
        Map.entry(
            "cluster|slots",
            answering((connection, arguments) ->
                topologyFor(connection).slots(listsReplicas(connection.session())))),
        Map.entry(
            "cluster|shards",
            answering((connection, arguments) -> topologyFor(connection).shards(settings.tls()))),
        Map.entry(
            "cluster|myid",
            answering((connection, arguments) -> Reply.Bulk.of(ClusterNode.redisId(view.self())))),
        Map.entry(
            "cluster|myshardid",
            answering((connection, arguments) -> Reply.Bulk.of(ClusterNode.redisId(view.self())))),
        Map.entry(
            "cluster|keyslot",
            answering((connection, arguments) -> Reply.number(HashSlot.of(arguments.get(2))))),
        Map.entry("cluster|countkeysinslot", this::countKeysInSlot),
        Map.entry("cluster|getkeysinslot", this::getKeysInSlot),
        Map.entry("readonly", answering((connection, arguments) -> readOnly(connection, true))),
        Map.entry("readwrite", answering((connection, arguments) -> readOnly(connection, false))),
        Map.entry("asking", answering((connection, arguments) -> ask(connection))));
  }

  private ClusterTopology topologyFor(Connection connection) {
    connection.session().scanState().activeAt(System.nanoTime());
    return ClusterTopology.of(view);
  }

  private boolean listsReplicas(Session session) {
    return switch (settings.replicas()) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AUTO -> SINGLE_ROLE_LIBRARIES.stream().noneMatch(session.libraryName()::startsWith);
    };
  }

  private void countKeysInSlot(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    OptionalLong slot = integer(arguments.get(2));
    if (slot.isEmpty()) {
      reply.receive(Arguments.NOT_AN_INTEGER);
    } else if (!isSlot(slot.getAsLong())) {
      reply.receive(error("Invalid slot"));
    } else {
      keyspace.countInSlot((int) slot.getAsLong(), connection.session().levels(), reply);
    }
  }

  private void getKeysInSlot(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    OptionalLong slot = integer(arguments.get(2));
    OptionalLong count = integer(arguments.get(3));
    if (slot.isEmpty() || count.isEmpty()) {
      reply.receive(Arguments.NOT_AN_INTEGER);
    } else if (!isSlot(slot.getAsLong()) || count.getAsLong() < 0) {
      reply.receive(error("Invalid slot or number of keys"));
    } else {
      keyspace.keysInSlot(
          (int) slot.getAsLong(), count.getAsLong(), connection.session().levels(), reply);
    }
  }

  private static boolean isSlot(long number) {
    return number >= 0 && number < HashSlot.COUNT;
  }

  private static Reply readOnly(Connection connection, boolean wanted) {
    connection.session().readFromMembers(wanted);
    return Reply.OK;
  }

  private static Reply ask(Connection connection) {
    connection.session().ask();
    return Reply.OK;
  }
}
