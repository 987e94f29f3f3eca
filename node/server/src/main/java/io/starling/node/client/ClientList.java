package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ReadTracking;
import io.starling.node.client.connection.Session;
import io.starling.node.client.io.InTurns;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.client.transaction.Transactions;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.Predicate;

/** CLIENT LIST and CLIENT KILL. Both take several turns of the loop for many connections. */
final class ClientList {
  private ClientList() {}

  static void list(Connection caller, List<byte[]> arguments, ReplyReceiver reply) {
    switch (ClientFilter.ofList(arguments, caller)) {
      case ClientFilter.Refused refused -> reply.receive(refused.reply());
      case ClientFilter.Accepted(Predicate<Connection> matches) -> {
        caller.holdUntilAnswered();
        StringBuilder lines = new StringBuilder();
        InTurns.forEach(
            caller.loop(),
            caller.all().iterator(),
            other -> {
              long began = caller.nanoTime();
              lines.append(matches.test(other) ? line(other) : "");
              reply.took(caller.nanoTime() - began);
            },
            () -> reply.receive(Reply.Bulk.of(lines.toString())));
      }
    }
  }

  static void kill(Connection caller, List<byte[]> arguments, ReplyReceiver reply) {
    switch (ClientFilter.ofKill(arguments, caller)) {
      case ClientFilter.Refused refused -> reply.receive(refused.reply());
      case ClientFilter.Accepted(Predicate<Connection> matches) -> {
        caller.holdUntilAnswered();
        List<Connection> condemned = caller.all().stream().filter(matches).toList();
        Reply byAddress = condemned.isEmpty() ? error("No such client") : Reply.OK;
        InTurns.forEach(
            caller.loop(),
            condemned.iterator(),
            other -> end(other, caller),
            () ->
                reply.receive(arguments.size() == 3 ? byAddress : Reply.number(condemned.size())));
      }
    }
  }

  /** A client that kills itself still gets its answer. */
  private static void end(Connection condemned, Connection caller) {
    if (condemned.id() == caller.id()) {
      caller.end();
    } else {
      condemned.kill("killed by CLIENT KILL");
    }
  }

  static String line(Connection connection) {
    Session session = connection.session();
    long now = connection.nanoTime();
    Connection.Traffic traffic = connection.traffic();
    Subscriber subscriber = Subscriber.of(connection);
    long output = traffic.outputBytes() + (subscriber == null ? 0 : subscriber.mailboxBytes());
    long memory = traffic.inputBytes() + traffic.argumentBytes() + session.queuedBytes() + output;
    return String.join(
            " ",
            "id=" + connection.id(),
            "addr=" + ClientFilter.address(connection.remoteAddress()),
            "laddr=" + ClientFilter.address(connection.localAddress()),
            "fd=-1",
            "name=" + session.name(),
            "age=" + connection.clock().ageSeconds(now),
            "idle=" + connection.clock().idleSeconds(now),
            "flags=" + flags(connection),
            "db=" + session.context().database(),
            Subscriber.clientFields(connection),
            "multi=" + session.queuedCount(),
            "watch=" + Transactions.watchedKeys(connection),
            "qbuf=" + traffic.inputBytes(),
            "qbuf-free=0",
            "argv-mem=" + traffic.argumentBytes(),
            "multi-mem=" + session.queuedBytes(),
            "obl=0",
            "oll=" + connection.waitingCount(),
            "omem=" + output,
            "tot-mem=" + memory,
            output > 0 ? "events=rw" : "events=r",
            "cmd=" + session.lastCommandName(),
            "user=" + session.context().user(),
            "redir=" + session.trackingRedirect(),
            "resp=" + session.version().number(),
            "lib-name=" + session.libraryName(),
            "lib-ver=" + session.libraryVersion(),
            "tot-net-in=" + connection.clock().receivedBytes(),
            "tot-net-out=" + traffic.sentBytes(),
            "tot-cmds=" + connection.requestCount())
        + "\n";
  }

  private static String flags(Connection connection) {
    ReadTracking tracking = connection.session().tracking();
    String flags =
        (connection.isMonitor() ? "O" : "")
            + (Subscriber.of(connection) != null ? "P" : "")
            + (connection.session().transaction() != null ? "x" : "")
            + (connection.session().isBlocked() ? "b" : "")
            + (tracking == null ? "" : tracking.flags())
            + (connection.session().context().touches() ? "" : "T");
    return flags.isEmpty() ? "N" : flags;
  }
}
