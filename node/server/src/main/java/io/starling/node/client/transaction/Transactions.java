package io.starling.node.client.transaction;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.RequestSizes;
import io.starling.node.client.connection.Session;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** MULTI, EXEC, DISCARD, WATCH and UNWATCH, and the queueing of other commands between them. */
public final class Transactions implements ConnectionExtension {
  private static final Reply QUEUED = new Reply.Status("QUEUED");
  private static final Reply FULL =
      Arguments.error(
          "a transaction is limited to %d commands and %d bytes"
              .formatted(CommandQueue.COMMANDS_MAX, Limits.REQUEST_BYTES_MAX));
  private static final Reply OUT_OF_MEMORY =
      Reply.failure(ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.");

  private final SegmentRouter router;
  private final CrossSegment across;
  private final ClusterView cluster;
  private final BooleanSupplier outOfMemory;
  private final long heapBytesMax;

  /**
   * @param outOfMemory whether this node is over its limit and evicts nothing
   * @param heapBytesMax the memory that one transaction can get
   */
  public Transactions(
      SegmentRouter router,
      CrossSegment across,
      ClusterView cluster,
      BooleanSupplier outOfMemory,
      long heapBytesMax) {
    this.heapBytesMax = heapBytesMax;
    this.router = router;
    this.across = across;
    this.cluster = cluster;
    this.outOfMemory = outOfMemory;
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put(
        "multi",
        ConnectionCommand.answering((connection, arguments) -> multi(connection.session())));
    all.put("discard", ConnectionCommand.answering((connection, arguments) -> discard(connection)));
    all.put("unwatch", ConnectionCommand.answering((connection, arguments) -> unwatch(connection)));
    all.put("watch", this::watch);
    all.put("exec", this::exec);
    return all;
  }

  @Override
  public void onReset(Connection connection) {
    unwatch(connection);
  }

  @Override
  public void onClose(Connection connection) {
    unwatch(connection);
  }

  /** Whether a command is queued after MULTI, rather than run at once. */
  public static boolean queues(Command command) {
    return !command.has(Trait.NEVER_QUEUED);
  }

  /** Queues a command; returns QUEUED or the reason why not. */
  public Reply queue(
      Connection connection, CommandQueue queue, Command command, List<byte[]> arguments) {
    Reply refusal = refusal(connection, command, arguments);
    if (refusal != null) {
      return refusal;
    }
    queue.add(command, arguments);
    ConnectionSettings settings = connection.settings();
    if (queue.bytes() > heapBytesMax) {
      return RequestSizes.beyondHeap(heapBytesMax);
    }
    if (!settings.takesLargeRequests()) {
      return queue.size() <= CommandQueue.COMMANDS_MAX
              && queue.messageBytes() <= Limits.REQUEST_BYTES_MAX
          ? QUEUED
          : FULL;
    }
    long bytesMax = settings.requests().requestBytesMax();
    return queue.bytes() <= bytesMax
        ? QUEUED
        : Arguments.error("a transaction is limited to " + bytesMax + " bytes");
  }

  private @Nullable Reply refusal(Connection connection, Command command, List<byte[]> arguments) {
    if (command.is(CommandFlag.NO_MULTI) || command.has(Trait.IRREGULAR_REPLIES)) {
      return Arguments.error("Command not allowed inside a transaction");
    }
    if (command.scope() instanceof ExecutionScope.ByEverySegment
        && cluster.layout().segmentCount() > 1
        && !across.isAvailable(connection)) {
      return NestedCommands.spansSegments(command);
    }
    if (command.is(CommandFlag.DENYOOM)
        && outOfMemory.getAsBoolean()
        && isPrimaryOf(command.keys().firstKey(arguments))) {
      return OUT_OF_MEMORY;
    }
    return connection.mode() == PortMode.CLUSTER
            && command.scope() instanceof ExecutionScope.BySegment
        ? connection.misrouting(command.keys().keysOf(arguments), Access.of(command))
        : null;
  }

  private boolean isPrimaryOf(byte @Nullable [] key) {
    return key != null
        && cluster.placement(cluster.layout().segmentOfKey(key)).primary().equals(cluster.self());
  }

  /** EXEC itself was refused, which ends the transaction. Returns its reply. */
  public static Reply abort(Connection connection, Reply refusal) {
    discard(connection);
    unwatch(connection);
    return Execution.aborted(refusal);
  }

  private static Reply multi(Session session) {
    if (session.transaction() != null) {
      return Arguments.error("MULTI calls can not be nested");
    }
    session.beginTransaction();
    return Reply.OK;
  }

  private static Reply discard(Connection connection) {
    return connection.session().takeTransaction() == null
        ? Arguments.error("DISCARD without MULTI")
        : unwatch(connection);
  }

  private static Reply unwatch(Connection connection) {
    ClientWatch watch = ClientWatch.take(connection);
    if (watch != null) {
      watch.cancel();
    }
    return Reply.OK;
  }

  private void watch(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    if (connection.session().transaction() != null) {
      reply.receive(Arguments.error("WATCH inside MULTI is not allowed"));
      return;
    }
    List<byte[]> keys = arguments.subList(1, arguments.size());
    boolean anySegment = across.isAvailable(connection);
    Reply refusal = anySegment ? null : connection.misrouting(keys, Access.READ);
    if (refusal instanceof Reply.Failure failure && failure.code() == ErrorCode.MOVED) {
      reply.receive(refusal);
      return;
    }
    int segment = cluster.layout().segmentOfKey(keys.getFirst());
    ClientWatch watch = ClientWatch.open(connection, router);
    if (refusal == null) {
      boolean allowed =
          anySegment
              || cluster.layout().version() > 0
              || watch.tokens().keySet().stream().allMatch(watched -> watched == segment);
      refusal = allowed ? Limits.refusal(arguments) : KeyRouting.CROSS_SLOT;
    }
    if (refusal == null) {
      watch.add(keys, reply);
    } else {
      // A pipelined EXEC must not run unguarded.
      watch.cancel();
      reply.receive(refusal);
    }
  }

  private void exec(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    CommandQueue queue = connection.session().takeTransaction();
    if (queue == null) {
      reply.receive(Arguments.error("EXEC without MULTI"));
    } else if (queue.hasFailed()) {
      unwatch(connection);
      reply.receive(
          Reply.failure(ErrorCode.EXECABORT, "Transaction discarded because of previous errors."));
    } else {
      new Execution(connection, across, queue, ClientWatch.take(connection), reply)
          .start(connection.session().layout());
    }
  }

  /** Whether a connection is after WATCH or MULTI. */
  public static boolean isOpen(Connection connection) {
    return connection.session().transaction() != null || ClientWatch.exists(connection);
  }

  /** For CLIENT LIST. */
  public static int watchedKeys(Connection connection) {
    return ClientWatch.keyCount(connection);
  }
}
