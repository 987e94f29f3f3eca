package io.starling.node.client.blocking;

import io.starling.node.acl.AclUsers;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.moving.MaintenanceNotices;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.blocking.AttemptId;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.node.command.blocking.BlockingCall;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The blocking commands of a node's clients, at most one for each connection, and CLIENT UNBLOCK.
 */
public final class BlockedClients implements ConnectionExtension {
  private static final Duration EPOCH_CHECK = Duration.ofMillis(50);

  /** Bounds the work of INFO. */
  private static final long COUNTED_KEYS_MAX = 20_000;

  private static final Reply STOPPING =
      Reply.failure(ErrorCode.UNBLOCKED, "the node is shutting down");
  private static final Reply SENT_AWAY =
      Reply.failure(ErrorCode.UNBLOCKED, "this node is closing the connection; connect again");
  private static final Reply UNBLOCKED =
      Reply.failure(ErrorCode.UNBLOCKED, "client unblocked via CLIENT UNBLOCK");

  private final SegmentRouter router;
  private final CrossSegment across;
  private final ClusterView cluster;
  private final List<LoopWaits> loops = new CopyOnWriteArrayList<>();
  private final Map<Long, ClientWait> byConnection = new ConcurrentSkipListMap<>();

  private final AtomicLong attempts = new AtomicLong();
  private final long seed;
  private final long[] epochs;
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private volatile @Nullable TaskLoop timer;
  private volatile boolean stopping;

  /**
   * @param seed random, so that no waiter or connection has the number of one from before a restart
   */
  public BlockedClients(SegmentRouter router, CrossSegment across, ClusterView cluster, long seed) {
    this.across = across;
    this.router = router;
    this.cluster = cluster;
    this.seed = seed;

    this.epochs = new long[SegmentLayout.capacityFor(cluster.layout().segmentCount())];
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    for (Command command : CommandTable.all()) {
      if (command.is(CommandFlag.BLOCKING)) {
        commands.put(
            command.name(),
            (connection, arguments, reply) ->
                run(connection, BlockingCall.of(command, arguments), reply));
      }
    }
    commands.put("client|unblock", this::unblock);
    return commands;
  }

  private void run(Connection connection, BlockingCall call, ReplyReceiver reply) {
    if (call.keyCount() == 0 || !call.mayBlock()) {
      across.route(connection, call.command(), call.arguments(), reply);
      return;
    }
    Reply refusal = Limits.refusal(call.arguments());
    if (refusal == null && connection.mode() == PortMode.CLUSTER) {
      refusal =
          connection.misrouting(
              call.command().keys().keysOf(call.arguments()), Access.of(call.command()));
    }
    if (refusal != null) {
      reply.receive(refusal);
    } else {
      // The reply to an earlier push waits until older waiters have had their turn.
      connection.runAfterAllBefore(call.command(), reply, () -> start(connection, call, reply));
    }
  }

  /** The lines of INFO: how many keys are waited for, and how many of them by group reads. */
  public List<String> info() {
    return List.of(
        "total_blocking_keys:" + awaitedKeys(call -> true),
        "total_blocking_keys_on_nokey:" + awaitedKeys(BlockingCall::readsAsGroup));
  }

  private long awaitedKeys(Predicate<BlockingCall> counts) {
    return byConnection.values().stream()
        .filter(wait -> counts.test(wait.call()))
        .flatMap(wait ->
            wait.call().keys().stream().map(key -> new DatabaseKey(wait.database(), Key.of(key))))
        .limit(COUNTED_KEYS_MAX)
        .distinct()
        .count();
  }

  private LocalWaits waitsOf(TaskLoop loop) {
    for (LoopWaits each : loops) {
      if (each.runsIn(loop)) {
        return each.waits();
      }
    }
    return addLoop(loop).waits();
  }

  /** Each loop adds only itself. */
  private synchronized LoopWaits addLoop(TaskLoop loop) {
    long firstNumber = seed * LoopWaits.LOOPS_MAX + loops.size();
    loops.add(new LoopWaits(loop, firstNumber, router, cluster, across.level()));
    return loops.getLast();
  }

  private void start(Connection connection, BlockingCall call, ReplyReceiver reply) {
    LocalWaits waits = waitsOf(connection.loop());
    ClientWait wait =
        new ClientWait(
            connection,
            call,
            router,
            across,
            () -> new AttemptId(seed + connection.id(), attempts.incrementAndGet()),
            driver -> new BlockedCommand(call, waits, driver));
    byConnection.put(connection.id(), wait);
    checkEpochsSoon();
    connection.session().noteKeyCommand(call.command(), call.arguments());
    connection.session().accesses(cluster.layout().segmentOfKey(call.keys().getFirst()));
    connection.holdUntilAnswered();
    wait.start(answer -> {
      byConnection.remove(connection.id());
      reply.receive(answer);
    });
    if (stopping || connection.isSentAway()) {
      wait.command().interrupt(farewell(connection));
    }
  }

  /**
   * At a stop, a client that takes maintenance notifications expects no error, so its wait ends as
   * at a timeout.
   */
  private Reply farewell(Connection connection) {
    if (!stopping) {
      return SENT_AWAY;
    }
    return MaintenanceNotices.areWanted(connection) ? Reply.NIL_ARRAY : STOPPING;
  }

  /** A primary has woken a waiter of this node; any thread. */
  public void wake(long number) {
    int index = Math.floorMod(number, LoopWaits.LOOPS_MAX);
    if (index < loops.size()) {
      loops.get(index).post(waits -> waits.wake(number));
    }
  }

  /** Ends the waits that are no longer permitted, ahead of any later wake-up; any thread. */
  public void usersChanged(AclUsers before, AclUsers after) {
    Predicate<String> changed = user -> !Objects.equals(before.get(user), after.get(user));
    byConnection.values().forEach(wait -> wait.post(command -> wait.recheck(changed)));
  }

  /** Like {@link #usersChanged}, after a change that concerns every user. */
  public void recheckAll() {
    byConnection.values().forEach(wait -> wait.post(command -> wait.recheck(user -> true)));
  }

  /** Has waiters register with each new primary, until the executor stops. */
  public void followEpochs(TaskLoop executor) {
    timer = executor;
    checkEpochsSoon();
  }

  /** The timer runs only while clients wait. */
  private void checkEpochsSoon() {
    TaskLoop executor = timer;
    if (executor != null && !executor.isStopping() && !checkScheduled.getAndSet(true)) {
      executor.schedule(this::checkEpochs, EPOCH_CHECK.toNanos());
    }
  }

  private void checkEpochs() {
    checkScheduled.set(false);
    if (byConnection.isEmpty() && loops.stream().noneMatch(LoopWaits::isActive)) {
      return;
    }
    checkEpochsSoon();
    BitSet changed = new BitSet();
    for (int segment = 0; segment < cluster.layout().segmentCount(); segment++) {
      long epoch = cluster.placement(segment).epoch();
      changed.set(segment, epoch != epochs[segment]);
      epochs[segment] = epoch;
    }
    if (!changed.isEmpty()) {
      loops.forEach(loop -> loop.post(waits -> waits.epochChanged(changed::get)));
    }
  }

  @Override
  public void onDrain() {
    stopping = true;
    byConnection
        .values()
        .forEach(wait -> wait.post(command -> command.interrupt(farewell(wait.connection()))));
  }

  @Override
  public void onSentAway(Connection connection) {
    ClientWait wait = byConnection.get(connection.id());
    if (wait != null) {
      wait.post(command -> command.interrupt(farewell(connection)));
    }
  }

  @Override
  public void onClose(Connection connection) {
    onAbandoned(connection);
  }

  @Override
  public void onAbandoned(Connection connection) {
    ClientWait wait = byConnection.get(connection.id());
    if (wait != null) {
      wait.abandon();
    }
  }

  private void unblock(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    String reason = arguments.size() > 3 ? Arguments.word(arguments.get(3)) : "timeout";
    OptionalLong id = Arguments.integer(arguments.get(2));
    ClientWait wait = byConnection.get(id.orElse(0));
    if (arguments.size() > 4) {
      reply.receive(
          Arguments.error(
              "unknown subcommand or wrong number of arguments for '%s'. Try CLIENT HELP."
                  .formatted(Arguments.text(arguments.get(1)))));
    } else if (!reason.equals("timeout") && !reason.equals("error")) {
      reply.receive(Arguments.error("CLIENT UNBLOCK reason should be TIMEOUT or ERROR"));
    } else if (id.isEmpty()) {
      reply.receive(Arguments.NOT_AN_INTEGER);
    } else if (wait == null) {
      reply.receive(Reply.flag(false));
    } else {
      Reply answer = reason.equals("error") ? UNBLOCKED : Reply.NIL_ARRAY;
      Consumer<Boolean> tell =
          ended -> connection.loop().execute(() -> reply.receive(Reply.flag(ended)));
      connection.holdUntilAnswered();
      wait.post(command -> wait.unblock(answer, tell));
    }
  }
}
