package io.starling.node.client;

import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.QueuedDispatch;
import io.starling.node.client.connection.ReadTracking;
import io.starling.node.client.connection.RequestSizes;
import io.starling.node.client.connection.Session;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.client.reply.PendingReply;
import io.starling.node.client.sentinel.SentinelPortRule;
import io.starling.node.client.transaction.Transactions;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import io.starling.node.level.NodeLevel;
import io.starling.node.resp.RequestDecoder;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.KnownLayout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a request's command and passes it to its evaluator. One for each port; any event loop. */
public final class CommandDispatch {
  /** A client that pipelines a transaction takes this reply to EXEC as the outcome of all of it. */
  private static final Reply RAN_INDIVIDUALLY =
      Reply.failure(
          ErrorCode.UNKNOWN,
          "transactions are not supported; the commands after MULTI were executed individually");

  private static final Reply NOT_AUTHENTICATED =
      Reply.failure(ErrorCode.NOAUTH, "Authentication required.");

  private static final Reply IN_TRANSACTION =
      Reply.failure(ErrorCode.ERR, "transactions (MULTI) are not supported; command not applied");

  private static final Reply MONITORING =
      Reply.failure(ErrorCode.ERR, "Replica can't interact with the keyspace");

  private final PortMode mode;
  private final NodeLevel level;
  private final SegmentRouter router;
  private final KnownLayout layouts;
  private final CrossSegment across;
  private final Transactions transactions;
  private final List<ConnectionExtension> extensions;
  private final ConnectionExtension.Check[] checks;
  private final @Nullable ConnectionCommand[] evaluatorsById;
  private final KeyRouting keys;
  private final WholeKeyspace keyspace;

  /**
   * The dispatch of a port.
   *
   * @param connectionCommands by full name, such as {@code config|get}; HELLO, CLIENT and their
   *     like are built in
   */
  public CommandDispatch(
      PortMode mode,
      Map<String, ConnectionCommand> connectionCommands,
      KeyAccess node,
      KeyRouting keys,
      WholeKeyspace keyspace) {
    this.mode = mode;
    this.level = node.across().level();
    this.router = node.router();
    this.layouts = node.cluster().layouts();
    this.across = node.across();
    this.transactions =
        new Transactions(
            node.router(),
            node.across(),
            node.cluster(),
            node.outOfMemory(),
            node.memory().arguments().requestBytesMax());
    this.extensions =
        Stream.concat(Stream.of(transactions, node.across()), node.extensions().stream()).toList();
    this.checks =
        Stream.concat(
                SentinelPortRule.checksOf(mode),
                extensions.stream().flatMap(extension -> extension.checks().stream()))
            .toArray(ConnectionExtension.Check[]::new);
    Map<String, ConnectionCommand> byName = new TreeMap<>(new GreetingCommands(mode).all());
    byName.putAll(ClientCommands.all(level));
    byName.putAll(connectionCommands);
    extensions.forEach(extension -> byName.putAll(extension.commands(mode)));
    this.evaluatorsById = new ConnectionCommand[CommandTable.byId().size()];
    for (Command command : CommandTable.byId()) {
      evaluatorsById[command.id()] = byName.remove(command.name());
    }
    if (!byName.isEmpty()) {
      throw new IllegalArgumentException("commands without a row in the table: " + byName.keySet());
    }
    this.keys = keys;
    this.keyspace = keyspace;
  }

  KeyRouting keys() {
    return keys;
  }

  ConnectionOrder newOrder(Executor loop) {
    return new ConnectionOrder(router, layouts, loop);
  }

  PortMode mode() {
    return mode;
  }

  List<ConnectionExtension> extensions() {
    return extensions;
  }

  boolean keepsOpen(Connection connection) {
    return extensions.stream().anyMatch(extension -> extension.keepsOpen(connection));
  }

  /** Whether calls of a command may form a run: nothing here treats them specially. */
  boolean formsRuns(Command command, int argumentCount) {
    return RequestRun.carries(command, argumentCount) && evaluatorsById[command.id()] == null;
  }

  /** Whether a call passes every check. */
  boolean passes(Connection connection, Command command, List<byte[]> arguments) {
    for (ConnectionExtension.Check check : checks) {
      if (!check.passes(connection, command, arguments)) {
        return false;
      }
    }
    return true;
  }

  /** Starts a request. Its reply may come at once or later. */
  void dispatch(List<byte[]> arguments, ClientConnection connection, PendingReply reply) {
    Command command = CommandTable.find(arguments.get(0));
    if (connection.session().refuses() && !has(command, Trait.ENDS_TRANSACTION)) {
      reply.receive(IN_TRANSACTION);
      return;
    }
    if (command == null || lacksTransactions(command, connection.session())) {
      connection.session().failTransaction();
      refuseUnknown(command, arguments, connection, reply);
      return;
    }
    if (command.isContainer() && arguments.size() > 1) {
      Command subcommand = command.subcommand(arguments.get(1));
      if (subcommand == null) {
        connection.session().failTransaction();
        reply.receive(CommandErrors.unknownSubcommand(command, arguments.get(1)));
        return;
      }
      command = subcommand;
    }
    admit(command, arguments, connection, reply);
  }

  /** At feature level 1 these are unknown. A MULTI that was refused there also ends as it would. */
  private boolean lacksTransactions(Command command, Session session) {
    if (level.hasDataTypes() && !session.wasMultiRefused()) {
      return false;
    }
    return command.has(Trait.MULTI)
        ? !level.hasDataTypes()
        : command.has(Trait.EXEC) || command.has(Trait.DISCARD);
  }

  private void admit(
      Command command, List<byte[]> arguments, ClientConnection connection, PendingReply reply) {
    Connection handle = connection.handle();
    CommandQueue queue = connection.session().transaction();
    Reply refusal =
        reply.requestBytes() > RequestDecoder.FREE_BYTES && command.accepts(arguments.size())
            ? RequestSizes.refusal(command, arguments)
            : null;
    if (refusal == null) {
      refusal = refusal(handle, command, arguments, /* atExec= */ false);
    }
    if (refusal == null && queue != null && Transactions.queues(command)) {
      Reply queued = transactions.queue(handle, queue, command, arguments);
      if (!(queued instanceof Reply.Failure)) {
        if (command.has(Trait.NAMES_SCRIPT_BY_DIGEST)) {
          extensions.forEach(extension -> extension.onScriptQueued(queue, arguments));
        }
        reply.receive(queued);
        return;
      }
      refusal = queued;
    }
    reply.identify(command);
    if (refusal == null) {
      reply.accept(arguments);
      evaluate(command, arguments, connection, reply);
      connection.activity().publish(command, arguments, reply.reply());
    } else {
      connection.session().failTransaction();
      reply.receive(command.has(Trait.EXEC) ? Transactions.abort(handle, refusal) : refusal);
    }
  }

  @Nullable Reply refusal(
      Connection connection, Command command, List<byte[]> arguments, boolean atExec) {
    if (!command.accepts(arguments.size())) {
      return CommandErrors.wrongArgumentCount(command);
    }
    if (!connection.session().authenticated() && !command.is(CommandFlag.NO_AUTH)) {
      return NOT_AUTHENTICATED;
    }
    for (ConnectionExtension.Check check : checks) {
      Reply refusal =
          atExec
              ? check.refusalAtExec(connection, command, arguments)
              : check.refusal(connection, command, arguments);
      if (refusal != null) {
        return refusal;
      }
    }
    return connection.isMonitor() && !(command.scope() instanceof ExecutionScope.ByConnection)
        ? MONITORING
        : null;
  }

  private void evaluate(
      Command command, List<byte[]> arguments, ClientConnection connection, PendingReply reply) {
    connection.session().remember(command);
    connection.activity().evaluates(command);
    Session session = connection.session();
    if (command.is(CommandFlag.WRITE)) {
      session.noteWrite();
    }
    if (mode == PortMode.CLUSTER
        && command.scope() instanceof ExecutionScope.BySegment
        && (connection.moreFollows() || connection.handle().waitingCount() > 0)) {
      session.notePipelining();
    }
    track(session, command, arguments, /* queued= */ false);
    ConnectionCommand evaluator = evaluatorsById[command.id()];
    if (evaluator != null) {
      run(evaluator, command, arguments, connection.handle(), reply);
      return;
    }
    switch (command.scope()) {
      case ExecutionScope.BySegment bySegment ->
          route(connection.handle(), command, arguments, reply);
      case ExecutionScope.ByEverySegment everySegment -> {
        // Nothing overtakes a FLUSHALL on the way to a segment, nor is overtaken by it.
        connection
            .handle()
            .runAfterAllBefore(
                command, reply, () -> keyspace.submit(command, arguments, session, reply));
      }
      case ExecutionScope.ByConnection byConnection ->
          reply.receive(CommandErrors.unknownCommand(arguments));
    }
  }

  /** Times a command that the connection answers at once, unless it is known to be quick. */
  private static void run(
      ConnectionCommand evaluator,
      Command command,
      List<byte[]> arguments,
      Connection connection,
      PendingReply reply) {
    boolean timed =
        command.scope() instanceof ExecutionScope.ByConnection
            && !command.is(CommandFlag.FAST)
            && !command.has(Trait.EXEC);
    long began = timed ? connection.nanoTime() : 0;
    evaluator.run(connection, arguments, reply);
    if (timed && reply.reply() != null && reply.ownNanos() == 0) {
      reply.took(connection.nanoTime() - began);
    }
  }

  private static void track(
      Session session, Command command, List<byte[]> arguments, boolean queued) {
    ReadTracking tracking = session.tracking();
    if (tracking != null) {
      tracking.beforeCommand(command, arguments, queued);
    }
  }

  void route(Connection connection, Command command, List<byte[]> arguments, ReplyReceiver reply) {
    if (across.isLarge(connection, arguments, reply)) {
      across.runLarge(connection, command, arguments, reply);
      return;
    }
    Session session = connection.session();
    session.noteKeyCommand(command, arguments);
    if (across.isolates(connection, command, arguments)) {
      across.runIsolated(connection, arguments, reply);
    } else {
      keys.submit(command, arguments, session, reply);
    }
  }

  /**
   * Refuses a command that does not exist, or not at this feature level. HTTP ends the connection,
   * since a web page may have made a browser connect to this port.
   */
  private static void refuseUnknown(
      @Nullable Command command,
      List<byte[]> arguments,
      ClientConnection connection,
      PendingReply reply) {
    if (Ascii.spells(arguments.get(0), "post") || Ascii.spells(arguments.get(0), "host:")) {
      connection.abort("received an HTTP request, possibly a cross-protocol attack");
    } else if (has(command, Trait.EXEC) && connection.session().takeMultiCarriedOut()) {
      reply.receive(RAN_INDIVIDUALLY);
    } else {
      // Refuse the rest of a pipelined transaction, or it would be applied and reported as failed.
      boolean transaction = has(command, Trait.MULTI);
      if (transaction) {
        connection.session().noteMulti();
      }
      connection.session().refuse(transaction && connection.moreFollows());
      reply.receive(CommandErrors.unknownCommand(arguments));
    }
  }

  private static boolean has(@Nullable Command command, Trait trait) {
    return command != null && command.has(trait);
  }

  /** Dispatches the commands of one connection's transaction. */
  final class ForQueued implements QueuedDispatch {
    private final ClientConnection connection;

    ForQueued(ClientConnection connection) {
      this.connection = connection;
    }

    @Override
    public @Nullable Reply refusal(Command command, List<byte[]> arguments) {
      return CommandDispatch.this.refusal(
          connection.handle(), command, arguments, /* atExec= */ true);
    }

    @Override
    public List<byte[]> rewrite(CommandQueue queue, Command command, List<byte[]> arguments) {
      List<byte[]> rewritten = arguments;
      for (ConnectionExtension extension : extensions) {
        rewritten = extension.rewriteQueued(queue, command, rewritten);
      }
      return rewritten;
    }

    @Override
    public void started(Command command, List<byte[]> arguments) {
      connection.activity().evaluates(command);
      connection.activity().publish(command, arguments, null);
      track(connection.session(), command, arguments, /* queued= */ true);
      if (command.scope() instanceof ExecutionScope.BySegment) {
        connection.session().noteKeyCommand(command, arguments);
      }
      if (Access.of(command) != Access.READ) {
        connection.session().noteWrite();
      }
    }

    @Override
    public void run(Command command, List<byte[]> arguments, ReplyReceiver reply) {
      ConnectionCommand evaluator = evaluatorsById[command.id()];
      if (evaluator == null) {
        reply.receive(CommandErrors.unknownCommand(arguments));
      } else {
        evaluator.run(connection.handle(), arguments, reply);
      }
    }

    @Override
    public void completed(
        Command command, List<byte[]> arguments, Reply reply, long arrivedNanos, long ownNanos) {
      connection.activity().recorder().completed(command, arguments, reply, arrivedNanos, ownNanos);
    }
  }
}
