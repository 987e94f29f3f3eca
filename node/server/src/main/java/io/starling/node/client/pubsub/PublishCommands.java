package io.starling.node.client.pubsub;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * PUBLISH and SPUBLISH. A publication waits for the earlier commands of its connection, unless
 * these are all publications: a subscriber must find the write that a message tells of.
 */
record PublishCommands(Broker broker) implements ConnectionExtension {
  private static final AttributeKey<Integer> IN_FLIGHT = AttributeKey.valueOf("publications");

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("publish", command(false));
    all.put("spublish", command(true));
    return all;
  }

  private ConnectionCommand command(boolean sharded) {
    return (connection, arguments, reply) -> {
      Publication publication = new Publication(arguments.get(1), arguments.get(2), sharded);
      if (publication.channel().length > Publication.CHANNEL_BYTES_MAX) {
        reply.receive(Arguments.error(Publication.CHANNEL_TOO_LONG));
      } else if (connection.waitingCount() == inFlight(connection)
          && !connection.session().router().losses().any()) {
        publish(connection, publication, reply);
      } else {
        connection.writeAfterAllBefore(reply, () -> publish(connection, publication, reply));
      }
    };
  }

  private void publish(Connection connection, Publication publication, ReplyReceiver reply) {
    if (broker.offer(
        publication,
        receivers -> connection.loop().execute(() -> answer(connection, receivers, reply)))) {
      connection.attribute(IN_FLIGHT).set(inFlight(connection) + 1);
    } else {
      Reply busy =
          Reply.failure(ErrorCode.BUSY, "too many publications are waiting for other nodes");
      if (connection.session().ordering() == Ordering.STRICT) {
        connection.session().router().noteAwaitedWrite(busy);
      }
      reply.receive(busy);
    }
  }

  private static void answer(Connection connection, long receivers, ReplyReceiver reply) {
    connection.attribute(IN_FLIGHT).set(inFlight(connection) - 1);
    reply.receive(Reply.number(receivers));
  }

  private static int inFlight(Connection connection) {
    return Objects.requireNonNullElse(connection.attribute(IN_FLIGHT).get(), 0);
  }
}
