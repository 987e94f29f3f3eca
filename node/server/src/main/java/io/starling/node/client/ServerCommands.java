package io.starling.node.client;

import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.server.CommandCatalogue;
import io.starling.node.client.server.ConfigCommand;
import io.starling.node.client.server.InfoReport;
import io.starling.node.client.server.InfoReport.AtPort;
import io.starling.node.client.server.KeyspaceCensus;
import io.starling.node.command.NodeQueries;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** COMMAND, CONFIG, INFO, MEMORY STATS, MODULE LIST, ROLE and TIME. */
final class ServerCommands {
  private static final long NANOS_PER_MICRO = 1_000;

  /** Every node accepts writes, and none has a Redis replication stream or offset. */
  private static final Reply ROLE =
      new Reply.Array(
          List.of(Reply.Bulk.of("master"), Reply.number(0), new Reply.Array(List.of())));

  private static final Map<String, Function<List<byte[]>, Reply>> CATALOGUE =
      Map.of(
          "command",
          arguments -> CommandCatalogue.all(),
          "command|count",
          arguments -> CommandCatalogue.count(),
          "command|info",
          CommandCatalogue::info,
          "command|docs",
          CommandCatalogue::docs,
          "command|list",
          CommandCatalogue::list,
          "command|getkeys",
          CommandCatalogue::getKeys,
          "command|getkeysandflags",
          CommandCatalogue::getKeys);

  private final PortMode mode;
  private final InfoReport info;
  private final KeyspaceCensus census;
  private final ConfigCommand config;

  private final InstantSource wallClock;
  private final ClusterView cluster;

  ServerCommands(
      PortMode mode,
      InfoReport info,
      KeyspaceCensus census,
      ServedNode node,
      InstantSource wallClock) {
    this.mode = mode;
    this.info = info;
    this.census = census;
    this.config = new ConfigCommand(node.parameters());

    this.wallClock = wallClock;
    this.cluster = node.cluster();
  }

  Map<String, ConnectionCommand> all() {
    Map<String, ConnectionCommand> all = new HashMap<>();
    CATALOGUE.forEach((name, query) ->
        all.put(name, answering((connection, arguments) -> query.apply(arguments))));
    all.putAll(
        Map.ofEntries(
            Map.entry("config|get", answering((connection, arguments) -> config.get(arguments))),
            Map.entry("config|set", this::setConfig),
            Map.entry(
                "config|resetstat",
                ConnectionCommand.inOrder(answering(ServerCommands::resetStatistics))),
            Map.entry("info", ConnectionCommand.inOrder(this::info)),
            Map.entry("role", answering((connection, arguments) -> role())),
            Map.entry("time", answering((connection, arguments) -> time())),
            Map.entry("memory|doctor", answering((connection, arguments) -> info.memoryAdvice())),
            Map.entry("memory|purge", answering((connection, arguments) -> Reply.OK)),
            Map.entry("module|list", answering((connection, arguments) -> Reply.EMPTY_ARRAY)),
            Map.entry(
                "memory|stats", answering((connection, arguments) -> info.memoryStatistics()))));
    return all;
  }

  void offerToScripts(NodeQueries queries, Supplier<AtPort> port) {
    CATALOGUE.forEach((name, query) ->
        queries.register(name, (arguments, reply) -> reply.accept(query.apply(arguments))));
    queries.register(
        "info",
        (arguments, reply) -> {
          Predicate<String> selected = InfoReport.selection(arguments);
          if (selected.test("keyspace")) {
            census.count(keys -> reply.accept(info.answer(port.get(), selected, keys)));
          } else {
            reply.accept(info.answer(port.get(), selected, null));
          }
        });
  }

  private void setConfig(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    CompletableFuture<Reply> result = config.set(arguments);
    if (result.isDone()) {
      reply.receive(result.join());
    } else {
      connection.holdUntilAnswered();
      result.thenAcceptAsync(reply::receive, connection.loop());
    }
  }

  private void info(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    int maxclients = connection.settings().limits().maxclients();
    int number =
        connection.localAddress() instanceof InetSocketAddress address ? address.getPort() : 0;
    AtPort port =
        new AtPort(
            mode.redisName(), number, maxclients, connection.settings().latency(), replication());
    Predicate<String> selected = InfoReport.selection(arguments);
    if (mode != PortMode.SENTINEL && selected.test("keyspace")) {
      census.count(keys ->
          connection.schedule(
              () -> reply.receive(info.answer(port, selected, keys)), Duration.ZERO));
    } else {
      reply.receive(info.answer(port, selected, null));
    }
  }

  /** The replica port gives this node's plain port as its master. */
  private Optional<ClusterNode> master() {
    return mode == PortMode.REPLICA ? cluster.ownNode() : Optional.empty();
  }

  private Reply role() {
    return master()
        .<Reply>map(node ->
            Reply.array(
                Reply.Bulk.of("slave"),
                Reply.Bulk.of(node.host()),
                Reply.number(node.ports().plain()),
                Reply.Bulk.of("connected"),
                Reply.number(0)))
        .orElse(ROLE);
  }

  private List<String> replication() {
    return master()
        .map(node ->
            List.of(
                "role:slave",
                "master_host:" + node.host(),
                "master_port:" + node.ports().plain(),
                "master_link_status:up",
                "master_sync_in_progress:0",
                "slave_read_only:0",
                "connected_slaves:0"))
        .orElse(InfoReport.MASTER);
  }

  private static Reply resetStatistics(Connection connection, List<byte[]> arguments) {
    connection.statistics().reset();
    return Reply.OK;
  }

  private Reply time() {
    Instant now = wallClock.instant();
    return new Reply.Array(
        List.of(
            Reply.Bulk.of(Long.toString(now.getEpochSecond())),
            Reply.Bulk.of(Long.toString(now.getNano() / NANOS_PER_MICRO))));
  }
}
