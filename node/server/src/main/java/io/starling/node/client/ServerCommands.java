package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.integer;
import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.server.CommandCatalogue;
import io.starling.node.client.server.ConfigCommand;
import io.starling.node.client.server.InfoReport;
import io.starling.node.client.server.InfoReport.AtPort;
import io.starling.node.client.server.KeyspaceCensus;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** COMMAND, CONFIG, INFO, ROLE, TIME and WAIT. */
final class ServerCommands {
  private static final long NANOS_PER_MICRO = 1_000;

  /** Every node accepts writes, and none has a Redis replication stream or offset. */
  private static final Reply ROLE =
      new Reply.Array(
          List.of(Reply.Bulk.of("master"), Reply.number(0), new Reply.Array(List.of())));

  private final PortMode mode;
  private final InfoReport info;
  private final KeyspaceCensus census;
  private final ConfigCommand config;
  private final ClusterView cluster;
  private final InstantSource wallClock;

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
    this.cluster = node.cluster();
    this.wallClock = wallClock;
  }

  Map<String, ConnectionCommand> all() {
    return Map.ofEntries(
        Map.entry("command", answering((connection, arguments) -> CommandCatalogue.all())),
        Map.entry("command|count", answering((connection, arguments) -> CommandCatalogue.count())),
        Map.entry(
            "command|info", answering((connection, arguments) -> CommandCatalogue.info(arguments))),
        Map.entry(
            "command|docs", answering((connection, arguments) -> CommandCatalogue.docs(arguments))),
        Map.entry(
            "command|list", answering((connection, arguments) -> CommandCatalogue.list(arguments))),
        Map.entry(
            "command|getkeys",
            answering((connection, arguments) -> CommandCatalogue.getKeys(arguments))),
        Map.entry(
            "command|getkeysandflags",
            answering((connection, arguments) -> CommandCatalogue.getKeys(arguments))),
        Map.entry("config|get", answering((connection, arguments) -> config.get(arguments))),
        Map.entry("config|set", this::setConfig),
        Map.entry(
            "config|resetstat",
            ConnectionCommand.inOrder(answering(ServerCommands::resetStatistics))),
        Map.entry("info", ConnectionCommand.inOrder(this::info)),
        Map.entry("role", answering((connection, arguments) -> ROLE)),
        Map.entry("time", answering((connection, arguments) -> time())),
        Map.entry("wait", this::waitForCopies));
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
    AtPort port = new AtPort(mode.redisName(), number, maxclients, connection.settings().latency());
    Predicate<String> selected = InfoReport.selection(arguments);
    if (selected.test("keyspace")) {
      census.count(
          keys ->
              connection.schedule(
                  () -> reply.receive(info.answer(port, selected, keys)), Duration.ZERO));
    } else {
      reply.receive(info.answer(port, selected, null));
    }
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

  /**
   * WAIT replicas timeout. It is answered after all earlier writes, and these were acknowledged
   * only when enough copies held them: so there is nothing to wait for, however many copies it asks
   * for, and the number is that of the copies beside the primary's which surely have every write
   * since the last WAIT. None, if the outcome of one of them is unknown.
   */
  private void waitForCopies(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    OptionalLong timeout = integer(arguments.get(2));
    if (integer(arguments.get(1)).isEmpty() || timeout.isEmpty()) {
      reply.receive(Arguments.NOT_AN_INTEGER);
    } else if (timeout.getAsLong() < 0) {
      reply.receive(error("timeout is negative"));
    } else {
      connection.holdUntilAnswered();
      connection.whenAllBeforeAreAnswered(
          () ->
              reply.receive(
                  connection.session().takeUnknown()
                      ? Reply.number(0)
                      : copies(connection.session().takeWriteLevels())));
    }
  }

  private Reply copies(Set<WriteLevel> levels) {
    int members =
        IntStream.range(0, cluster.layout().segmentCount())
            .map(segment -> cluster.placement(segment).members().size())
            .min()
            .orElse(1);
    if (levels.contains(WriteLevel.ONE)) {
      return Reply.number(0);
    }
    return Reply.number(levels.contains(WriteLevel.QUORUM) ? members / 2 : members - 1);
  }
}
