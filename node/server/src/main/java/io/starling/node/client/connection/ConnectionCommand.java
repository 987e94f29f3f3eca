package io.starling.node.client.connection;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;

/** A command that the connection evaluates itself. */
@FunctionalInterface
public interface ConnectionCommand {
  /**
   * Evaluates the command in the connection's event loop.
   *
   * @param arguments as many as the command accepts, its name first
   * @param reply called exactly once, perhaps before this method returns
   */
  void run(Connection connection, List<byte[]> arguments, ReplyReceiver reply);

  /** One that answers at once. */
  static ConnectionCommand answering(Immediate command) {
    return (connection, arguments, reply) -> reply.receive(command.answer(connection, arguments));
  }

  /** One that runs when the connection's earlier commands are answered and in the statistics. */
  static ConnectionCommand inOrder(ConnectionCommand command) {
    return (connection, arguments, reply) -> {
      connection.holdUntilAnswered();
      connection.whenAllBeforeAreAnswered(() -> {
        connection.flushStatistics();
        command.run(connection, arguments, reply);
      });
    };
  }

  /** See {@link #answering}. */
  @FunctionalInterface
  interface Immediate {
    Reply answer(Connection connection, List<byte[]> arguments);
  }
}
