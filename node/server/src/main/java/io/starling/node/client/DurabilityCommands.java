package io.starling.node.client;

import static io.starling.node.client.connection.ConnectionCommand.answering;
import static io.starling.node.client.connection.ConnectionCommand.inOrder;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.server.Saves;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * WAIT, WAITAOF, SAVE, BGSAVE and LASTSAVE. To save is to sync the journals: no RDB file is
 * written.
 */
record DurabilityCommands(SharedSync sync, ClusterView cluster, Saves saves) {
  private static final Reply NOT_SYNCED = Reply.array(Reply.number(0), Reply.number(0));

  Map<String, ConnectionCommand> all() {
    return Map.of(
        "wait",
        inOrder(answering(this::waitForCopies)),
        "waitaof",
        inOrder(this::waitForDisks),
        "save",
        inOrder((connection, arguments, reply) ->
            save(outcome -> connection.loop().execute(() -> reply.receive(outcome)))),
        "bgsave",
        inOrder(answering((connection, arguments) -> saveInBackground(arguments))),
        "lastsave",
        answering((connection, arguments) -> Reply.number(saves.lastSeconds())));
  }

  /**
   * Earlier writes were acknowledged only when enough copies held them, so there is nothing to wait
   * for. The number is that of the backups which surely have every write since the last WAIT: none,
   * if the outcome of one is unknown.
   */
  private Reply waitForCopies(Connection connection, List<byte[]> arguments) {
    Reply refusal = refusal(arguments);
    if (refusal != null) {
      return refusal;
    }
    if (connection.session().takeUnknown()) {
      return Reply.number(0);
    }
    Set<WriteLevel> levels = connection.session().takeWriteLevels();
    if (levels.contains(WriteLevel.ONE)) {
      return Reply.number(0);
    }
    return Reply.number(levels.contains(WriteLevel.QUORUM) ? members() / 2 : members() - 1);
  }

  private void waitForDisks(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    Reply refusal = refusal(arguments);
    if (refusal != null) {
      reply.receive(refusal);
      return;
    }
    boolean certain = !connection.session().takeMayHaveLostWrite();
    Reply synced = certain ? Reply.array(Reply.number(1), Reply.number(members() / 2)) : NOT_SYNCED;
    CompletableFuture<Reply> result = new CompletableFuture<>();
    long timeoutMillis = Arguments.integer(arguments.getLast()).orElseThrow();
    if (timeoutMillis > 0) {
      result.completeOnTimeout(NOT_SYNCED, timeoutMillis, TimeUnit.MILLISECONDS);
    }
    Future<?> _ = result.thenAcceptAsync(reply::receive, connection.loop());
    sync.request(outcome -> result.complete(outcome instanceof Reply.Failure ? outcome : synced));
  }

  private static @Nullable Reply refusal(List<byte[]> arguments) {
    if (arguments.stream().skip(1).anyMatch(number -> Arguments.integer(number).isEmpty())) {
      return Arguments.NOT_AN_INTEGER;
    }
    return Arguments.integer(arguments.getLast()).orElseThrow() < 0
        ? Arguments.error("timeout is negative")
        : null;
  }

  private int members() {
    return IntStream.range(0, cluster.layout().segmentCount())
        .map(segment -> cluster.placement(segment).members().size())
        .min()
        .orElse(1);
  }

  private Reply saveInBackground(List<byte[]> arguments) {
    if (arguments.size() > 2
        || (arguments.size() == 2 && !Arguments.word(arguments.get(1)).equals("schedule"))) {
      return Arguments.SYNTAX_ERROR;
    }
    if (saves.isRunning()) {
      return Arguments.error("Background save already in progress");
    }
    save(outcome -> {});
    return new Reply.Status("Background saving started");
  }

  private void save(ReplyReceiver reply) {
    saves.begin();
    sync.request(outcome -> {
      saves.end(outcome.equals(Reply.OK));
      reply.receive(outcome);
    });
  }
}
