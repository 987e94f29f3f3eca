package io.starling.node.client.export;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * {@code LOADHISTORY subject item}, with which a restore brings back events and load history.
 *
 * @param restore takes an item of {@link SavedHistory}, and completes with the reason of a failure
 */
public record LoadHistoryExtension(
    BiFunction<String, byte[], CompletableFuture<Optional<String>>> restore)
    implements ConnectionExtension {

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    return Map.of("loadhistory", ConnectionCommand.inOrder(this::load));
  }

  private void load(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    var _ =
        restore
            .apply(Arguments.word(arguments.get(1)), arguments.get(2))
            .thenAcceptAsync(
                failure ->
                    reply.receive(
                        failure.isEmpty()
                            ? Reply.OK
                            : Arguments.error(failure.get().replaceAll("[^ -~]", "?"))),
                connection.loop());
  }
}
