package io.starling.node.client;

import io.starling.node.client.reply.PendingReply;
import io.starling.node.command.reply.Reply;
import java.util.List;

/** A command that the connection evaluates itself. */
@FunctionalInterface
interface ConnectionCommand {
  /**
   * Evaluates the command in the connection's event loop.
   *
   * @param arguments as many as the command accepts, its name first
   * @param reply called exactly once, perhaps before this method returns
   */
  void run(ClientConnection connection, List<byte[]> arguments, PendingReply reply);

  /** One that answers at once. */
  static ConnectionCommand answering(Immediate command) {
    return (connection, arguments, reply) -> reply.receive(command.answer(connection, arguments));
  }

  /** One that runs when the connection's earlier commands are answered and in the statistics. */
  static ConnectionCommand inOrder(ConnectionCommand command) {
    return (connection, arguments, reply) -> {
      connection.holdUntilAnswered();
      connection.whenAllBeforeAreAnswered(
          () -> {
            connection.activity().flush();
            command.run(connection, arguments, reply);
          });
    };
  }

  /** See {@link #answering}. */
  @FunctionalInterface
  interface Immediate {
    Reply answer(ClientConnection connection, List<byte[]> arguments);
  }
}
