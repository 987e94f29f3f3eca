package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.keys.Caller;
import io.starling.node.client.keys.ScanState;
import io.starling.node.client.keys.SpanningCommands;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.command.Access;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.node.command.blocking.BlockingCall;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's end of a connection to the plain port. Routing, ordering, blocking and scanning are
 * the server's classes. This class stands for the dispatch around them, which needs a Netty
 * channel.
 */
final class PortConnection implements Caller {

  private static final Reply QUEUED = new Reply.Status("QUEUED");

  private final PortNode node;
  private final Sabotage sabotage;
  private final SpanningCommands spanning;
  private final Ordering ordering;
  private final ClientContext selected;
  private final LongSupplier ids;
  private final long id;
  private final Runnable onBlocked;
  private final RequestSequence requests;
  private final ConnectionOrder order;
  private final AnyKeyRouting keys;
  private final ScanState scanState = new ScanState(0);

  /** The commands since MULTI. */
  private @Nullable List<List<byte[]>> queued;

  /** Whether the latest command goes through {@link #order}; always, unless a bug is planted. */
  private boolean tracked = true;

  PortConnection(
      PortNode node, SimulatedConnection.Options options, LongSupplier ids, Runnable onBlocked) {
    this.selected = ClientContext.DEFAULT.withDatabase(options.database());
    this.node = node;
    this.sabotage = node.cluster().sabotage();

    this.ordering = sabotage.ordering(options.ordering());
    this.ids = ids;
    this.id = ids.getAsLong();
    this.onBlocked = onBlocked;
    this.requests = new RequestSequence(this::dispatch, node);
    this.order = new ConnectionOrder(node.router(), node.layouts(), node);
    this.spanning =
        new SpanningCommands(node.router(), node.runner(), node.cluster().level(), node::nanoTime);
    this.keys = new AnyKeyRouting(spanning);
  }

  boolean isAlive() {
    return node.process().isAlive();
  }

  void receive(List<byte[]> words, Consumer<Reply> client) {
    node.process().inLoop(() -> requests.receive(words, client));
  }

  private void dispatch(List<byte[]> words, ReplyReceiver reply) {
    Command command = rowOf(words);
    List<List<byte[]>> transaction = queued;
    tracked = sabotage.tracksOrderOf(command);
    if (ordering == Ordering.STRICT) {
      requests.hold();
    }
    if (command.name().equals("multi")) {
      queued = new ArrayList<>();
      reply.receive(Reply.OK);
    } else if (transaction != null && !command.name().equals("exec")) {
      transaction.add(words);
      reply.receive(QUEUED);
    } else if (!node.cluster().level().hasDataTypes()) {
      queued = null;
      reply.receive(Reply.failure(ErrorCode.ERR, NodeLevel.REFUSAL));
    } else if (transaction != null) {
      queued = null;
      exec(transaction, reply);
    } else {
      run(command, words, reply);
    }
  }

  private void run(Command command, List<byte[]> words, ReplyReceiver reply) {
    if (command.is(CommandFlag.BLOCKING)) {
      block(BlockingCall.of(command, words), reply);
    } else if (command.name().startsWith("eval")) {
      eval(command, words, reply);
    } else if (command.name().equals("sync")) {
      requests.runAlone(new SnapshotExport(node, nextId(), reply)::start);
    } else if (command.scope() instanceof ExecutionScope.ByEverySegment) {
      WholeKeyspace keyspace =
          new WholeKeyspace(
              spanning,
              node.layouts(),
              keys,
              new SplittableRandom(id),
              new RequestMemory(Long.MAX_VALUE));
      requests.runAlone(() -> keyspace.submit(command, words, this, reply));
    } else {
      keys.submit(command, words, this, reply);
    }
  }

  private void exec(List<List<byte[]>> commands, ReplyReceiver reply) {
    Access access =
        commands.stream().map(words -> Access.of(rowOf(words))).reduce(Access.READ, Access::and);
    List<byte[]> request = TransactionRequests.exec(TransactionRequests.NO_TOKEN, access, commands);
    List<Integer> segments = segmentsOf(commands);
    if (segments.size() != 1) {
      runAcrossSegments(request, reply);
    } else {
      router().submit(toPrimary(segments.getFirst(), request), reply);
    }
  }

  /** A script that meets a key of another segment is discarded, and runs again as a transaction. */
  private void eval(Command command, List<byte[]> words, ReplyReceiver reply) {
    if (segmentsOf(List.of(words)).size() > 1) {
      runAcrossSegments(words, reply);
      return;
    }
    if (layout().groupOf(Objects.requireNonNull(command.keys().firstKey(words))) != null) {
      router()
          .submit(
              request(segmentsOf(List.of(words)).getFirst(), command, words)
                  .in(context().roaming()),
              reply);
      return;
    }
    requests.hold();
    keys.submit(
        command,
        words,
        this,
        answer -> {
          if (ForeignKey.is(answer)) {
            runAcrossSegments(words, reply);
          } else {
            reply.receive(answer);
          }
        });
  }

  private void block(BlockingCall call, ReplyReceiver reply) {
    Runnable start = () -> new SimulatedWait(this, call, reply).start();
    if (BlockedCommand.startsAlone(call)
        || (call.keyCount() == 1 && segmentsOf(List.of(call.arguments())).size() > 1)) {
      requests.runAlone(start);
    } else {
      requests.hold();
      start.run();
    }
  }

  void runAcrossSegments(List<byte[]> words, ReplyReceiver reply) {
    Transaction transaction = new Transaction(words, selected, levels().write());
    requests.runAlone(
        () ->
            node.runner()
                .run(
                    transaction,
                    (answer, segments) -> {
                      order.catchUp();
                      reply.receive(answer);
                    }));
  }

  private List<Integer> segmentsOf(List<List<byte[]>> commands) {
    return commands.stream()
        .flatMap(words -> rowOf(words).keys().keysOf(words).stream())
        .map(layout()::segmentOfKey)
        .distinct()
        .toList();
  }

  private static Command rowOf(List<byte[]> words) {
    return Objects.requireNonNull(CommandTable.find(words.getFirst()));
  }

  /** A request that no other copy may answer. */
  SegmentRequest toPrimary(int segment, List<byte[]> words) {
    return new SegmentRequest(segment, words, levels().with(Levels.FollowerRead.OVER), id)
        .in(context());
  }

  PortNode node() {
    return node;
  }

  long id() {
    return id;
  }

  /** A number that is unique in the run, and above all earlier ones. */
  long nextId() {
    return ids.getAsLong();
  }

  void blocked() {
    onBlocked.run();
  }

  @Override
  public ConnectionOrder router() {
    return tracked ? order : new ConnectionOrder(node.router(), node.layouts(), node);
  }

  @Override
  public void runLater(Runnable task) {
    node.after(5_000_000, task);
  }

  @Override
  public Ordering ordering() {
    return ordering;
  }

  @Override
  public Levels levels() {
    return Levels.DEFAULT;
  }

  @Override
  public ClientContext context() {
    return selected.routedBy(layout().version());
  }

  @Override
  public long orderOf(Command command) {
    return id;
  }

  @Override
  public boolean readsFromMembers() {
    return false;
  }

  @Override
  public boolean pipelines() {
    return true;
  }

  @Override
  public boolean takeAsking() {
    return false;
  }

  @Override
  public ScanState scanState() {
    return scanState;
  }

  @Override
  public void accesses(int segment) {}
}
