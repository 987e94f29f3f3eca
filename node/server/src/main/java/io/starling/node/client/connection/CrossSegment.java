package io.starling.node.client.connection;

import io.starling.node.client.keys.SlotWitnesses;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.table.CommandTable;
import io.starling.node.level.NodeLevel;
import io.starling.node.resp.RequestLimits;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs the plain port's requests that span segments, and the requests of either port that are too
 * large for a message to a segment. Adds the multi-key commands that may span segments.
 */
public record CrossSegment(TransactionRunner runner, NodeLevel level)
    implements ConnectionExtension {
  public boolean isAvailable(Connection connection) {
    return connection.mode().servesAnyKey() && level.hasDataTypes();
  }

  /** Whether these keys are in several segments, and the connection may use them together. */
  public boolean isNeeded(Connection connection, List<byte[]> keys) {
    return keys.size() > 1
        && isAvailable(connection)
        && connection.misrouting(keys, Access.READ) != null;
  }

  /**
   * Whether a request is too large to be sent to a segment, and must be {@linkplain #run run} here.
   */
  public boolean isLarge(Connection connection, List<byte[]> arguments) {
    return RequestLimits.isLarge(arguments) && connection.settings().takesLargeRequests();
  }

  /** The same, without a look at the arguments if the receiver of their reply knows better. */
  public boolean isLarge(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    return reply.mayAnswerLargeArguments() && isLarge(connection, arguments);
  }

  /** Runs a {@linkplain #isLarge large} command on keys, if the rules of its port allow it. */
  public void runLarge(
      Connection connection, Command command, List<byte[]> arguments, ReplyReceiver reply) {
    if (!isAvailable(connection)) {
      boolean _ = connection.session().takeAsking();
      Reply misrouted =
          connection.misrouting(SlotWitnesses.of(command, arguments), Access.of(command));
      if (misrouted != null) {
        reply.receive(misrouted);
        return;
      }
    }
    run(connection, arguments, reply);
  }

  public void run(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    run(connection, arguments, Collections.emptySortedMap(), reply);
  }

  /**
   * Runs the request being dispatched, or a held one, after all earlier ones and before all later.
   */
  public void run(
      Connection connection,
      List<byte[]> arguments,
      SortedMap<Integer, String> watches,
      ReplyReceiver reply) {
    Session session = connection.session();
    run(
        connection,
        new Transaction(arguments, session.context(), session.levels().write(), watches),
        reply);
  }

  private void run(Connection connection, Transaction transaction, ReplyReceiver reply) {
    Session session = connection.session();
    List<byte[]> arguments = transaction.arguments();
    if (isLarge(connection, arguments)) {
      boolean _ = reply.stepAside();
    }
    connection.runAfterAllBefore(
        CommandTable.forSegment(arguments),
        reply,
        () ->
            runner.run(
                transaction,
                TransactionRunner.Listener.timing(
                    reply::took,
                    (answer, segments) -> {
                      segments.forEach(session::accesses);
                      // No segment would tell a connection that sends only transactions of a new
                      // group.
                      session.router().catchUp();
                      reply.receive(answer);
                    })));
  }

  /** Whether a command is an MSET across segments that must lock its keys. */
  public boolean isolates(Connection connection, Command command, List<byte[]> arguments) {
    return command.scope() instanceof ExecutionScope.BySegment scope
        && scope.split() == ExecutionScope.Split.ALL_OK
        && connection.settings().isolatesMset()
        && connection.session().ordering() == Ordering.DEFAULT
        && arguments.size() % 2 == 1
        && isNeeded(connection, command.keys().keysOf(arguments));
  }

  /** Runs such a command. */
  public void runIsolated(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    Reply tooLarge = Limits.refusal(arguments);
    if (tooLarge != null) {
      reply.receive(tooLarge);
      return;
    }
    Session session = connection.session();
    run(
        connection,
        new Transaction(arguments, session.context(), session.levels().write()).isolatedOnly(),
        reply);
  }

  /** Like {@link Connection#route}, for keys in any segments. */
  public void route(
      Connection connection, Command command, List<byte[]> arguments, ReplyReceiver reply) {
    if (isLarge(connection, arguments, reply)
        || !isNeeded(connection, command.keys().keysOf(arguments))) {
      connection.route(command, arguments, reply);
      return;
    }
    Reply tooLarge = Limits.refusal(arguments);
    if (tooLarge != null) {
      reply.receive(tooLarge);
      return;
    }
    connection.session().noteKeyCommand(command, arguments);
    run(connection, arguments, reply);
  }

  /** Whether a command may use keys that it does not declare. */
  public static boolean mayUseOtherKeys(Command command, List<byte[]> arguments) {
    Predicate<List<byte[]>> patterns = command.keys().patterns();
    try {
      return command.is(CommandFlag.NO_MANDATORY_KEYS)
          || (patterns != null && patterns.test(arguments));
    } catch (RefusedException reportedAtEvaluation) {
      return false;
    }
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    if (mode.servesAnyKey()) {
      commands.put("swapdb", this::run);
      for (Command command : CommandTable.all()) {
        if (isIndivisible(command)) {
          commands.put(
              command.name(),
              (connection, arguments, reply) ->
                  route(
                      connection,
                      command,
                      arguments,
                      withFallback(connection, command, arguments, reply)));
        }
      }
    }
    return commands;
  }

  /** Scripts and blocking commands have extensions of their own. */
  private static boolean isIndivisible(Command command) {
    Keys keys = command.keys();
    return command.scope() instanceof ExecutionScope.BySegment scope
        && scope.split() == ExecutionScope.Split.REFUSED
        && (keys.areMovable() || keys.first() != keys.last())
        && !command.is(CommandFlag.BLOCKING)
        && !command.is(CommandFlag.NO_MANDATORY_KEYS);
  }

  private ReplyReceiver withFallback(
      Connection connection, Command command, List<byte[]> arguments, ReplyReceiver reply) {
    if (!mayUseOtherKeys(command, arguments)) {
      return reply;
    }
    connection.holdUntilAnswered();
    return new Interceptor(
        reply,
        answer -> {
          if (ForeignKey.is(answer)) {
            run(connection, arguments, reply);
          } else {
            reply.receive(answer);
          }
        });
  }
}
