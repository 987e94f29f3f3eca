package io.starling.node.client.script;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What SCRIPT and FUNCTION have in common. */
final class Subcommands {
  /** Redis kills only a script that has run for seconds. Here none gets that far. */
  static final ConnectionCommand KILL =
      reading(arguments -> Reply.failure(ErrorCode.NOTBUSY, "No scripts in execution right now."));

  private static final int ECHOED_BYTES_MAX = 128;

  private Subcommands() {}

  /** A command that answers at once, or throws {@link RefusedException}. */
  static ConnectionCommand reading(Function<List<byte[]>, Reply> body) {
    return ConnectionCommand.answering((connection, arguments) -> {
      try {
        return body.apply(arguments);
      } catch (RefusedException refused) {
        return failure(refused);
      }
    });
  }

  /**
   * A change of the catalog, in order with the connection's other commands. The body may compile
   * and run Lua, so it runs on the loader.
   */
  static ConnectionCommand updating(
      Executor loader, Function<List<byte[]>, CompletableFuture<Reply>> body) {
    return ConnectionCommand.inOrder((connection, arguments, reply) ->
        CompletableFuture.completedFuture(arguments)
            .thenComposeAsync(body, loader)
            .exceptionally(
                wrapper -> failure(Objects.requireNonNullElse(wrapper.getCause(), wrapper)))
            .thenAccept(answer -> connection.loop().execute(() -> reply.receive(answer))));
  }

  /** Answers with a name in place of OK. */
  static CompletableFuture<Reply> naming(String name, CompletableFuture<Reply> update) {
    return update.thenApply(reply -> reply.equals(Reply.OK) ? Reply.Bulk.of(name) : reply);
  }

  static boolean isValidFlush(List<byte[]> arguments) {
    return arguments.size() == 2
        || (arguments.size() == 3
            && List.of("sync", "async").contains(Arguments.word(arguments.get(2))));
  }

  static String echo(byte[] argument) {
    return CommandErrors.echo(argument, ECHOED_BYTES_MAX);
  }

  private static Reply failure(Throwable cause) {
    return cause instanceof RefusedException refused
        ? Reply.failure(refused.code(), refused.text())
        : Reply.failure(ErrorCode.UNKNOWN, "internal error: " + cause);
  }
}
