package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.CheckedReads;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.Transaction;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An MGET, EXISTS or TOUCH across segments that sees all or nothing of every transaction
 * (docs/design/transactions.md#reads-across-segments).
 *
 * <p>A part can miss a transaction only if it is read before the transaction has locked its keys.
 * So if every transaction that some part saw held all its locks before the read began, no part has
 * missed one. Each part's quiet time shows that. Otherwise the keys are read again behind fences.
 *
 * <p>If a part or the merged reply is too large, the whole command runs as a transaction. A read at
 * level {@code one} takes this path only for that reason: it checks nothing.
 */
final class SpanningRead implements ReplyReceiver {
  /** The elapsed time counts one part in so many more, because clocks differ in rate. */
  private static final int DRIFT_MARGIN = 8;

  /** Added to the number of a connection; between those of clients and of transactions. */
  private static final long SECOND_ROUND = 1L << 61;

  private final SpanningCommands node;
  private final Command command;
  private final Split split;
  private final List<byte[]> arguments;
  private final Caller caller;
  private final Levels levels;
  private final long connection;
  private final ClientContext context;
  private final ReplyReceiver client;
  private final List<Runnable> finishers = new ArrayList<>();
  private final long startedNanos;
  private final boolean mayBeStale;
  private long quietNanos = Long.MAX_VALUE;

  SpanningRead(
      SpanningCommands node,
      Command command,
      Split split,
      List<byte[]> arguments,
      Caller caller,
      ReplyReceiver client) {
    this.node = node;
    this.command = command;
    this.split = split;
    this.arguments = arguments;
    this.caller = caller;
    this.levels = caller.levels();
    this.mayBeStale = levels.read() == ReadLevel.ONE;
    this.connection = caller.orderOf(command);
    this.context = caller.context();
    this.client = client;
    this.startedNanos = node.nanos().getAsLong();
  }

  void start() {
    SplitReply merged = SplitReply.outgrowing(command, split, this);
    Collection<SplitReply.Part> parts = merged.plan(arguments, caller.layout(), caller::accesses);
    if (!merged.accepts(parts)) {
      return;
    }
    if (mayBeStale) {
      for (SplitReply.Part part : parts) {
        caller
            .router()
            .submitRepeatable(
                part.request(arguments.getFirst(), levels, connection, context),
                part,
                finishers::add);
      }
      return;
    }
    byte[] name = CheckedReads.nameOf(command);
    Command checked = Objects.requireNonNull(CommandTable.forSegment(List.of(name)));
    List<SplitReply.Part> singles = new ArrayList<>();
    for (SplitReply.Part part : parts) {
      if (checked.shortcut() != null
          && part.isOneShortKey()
          && caller.router().admitsAtOnce(checked, part.segment())) {
        singles.add(part);
        if (singles.size() == RequestRun.SIZE_MAX) {
          submitRun(checked, name, singles);
          singles = new ArrayList<>();
        }
      } else {
        caller
            .router()
            .submitRepeatable(
                part.request(name, levels, connection, context),
                new CheckedPart(part),
                finishers::add);
      }
    }
    if (!singles.isEmpty()) {
      submitRun(checked, name, singles);
    }
  }

  /**
   * The other parts are for other segments, so none that was submitted meanwhile holds these up.
   */
  private void submitRun(Command checked, byte[] name, List<SplitReply.Part> parts) {
    List<List<byte[]>> calls = new ArrayList<>(parts.size());
    parts.forEach(part -> calls.add(part.arguments(name)));
    RequestRun run =
        RequestRun.pack(
            checked,
            new RequestRun.Origin(levels, connection, context),
            calls,
            i -> parts.get(i).segment());
    caller.router().submitAdmittedRepeatable(run, new CheckedRun(run, parts), finishers::add);
  }

  private void receivePart(SplitReply.Part part, Reply reply) {
    if (reply instanceof Reply.Failure) {
      part.receive(reply);
    } else {
      quietNanos = Math.min(quietNanos, CheckedReads.quietNanosOf(reply));
      part.receive(CheckedReads.resultOf(reply));
    }
  }

  /** Takes the merged result of the first round. */
  @Override
  public void receive(Reply merged) {
    long elapsed = node.nanos().getAsLong() - startedNanos;
    // Parts that were routed again may share a segment, whose own transactions no quiet time shows.
    boolean rerouted = !mayBeStale && caller.layout().version() != context.layoutVersion();
    if (merged instanceof Reply.Failure
        || (!rerouted && quietNanos > elapsed + elapsed / DRIFT_MARGIN)) {
      finish(merged);
      return;
    }
    List<DatabaseKey> keys =
        command.keys().keysOf(arguments).stream()
            .map(key -> new DatabaseKey(context.database(), Key.of(key)))
            .toList();
    node.transactions().fenced(keys, this::readAgain, (reply, segments) -> finish(reply));
  }

  /**
   * As another connection, because a later request of this one may be waiting for a transaction
   * that waits for the fences. The first round has reserved the room for the reply. A part under
   * the command's own name could become a large request, which would wait for these fences.
   */
  private void readAgain(Consumer<Reply> result) {
    SplitReply merged = SplitReply.outgrowing(command, split, result::accept);
    ClientContext routed = context.routedBy(caller.layout().version());
    byte[] name = CheckedReads.nameOf(command);
    for (SplitReply.Part part : merged.plan(arguments, caller.layout(), segment -> {})) {
      node.router()
          .submit(
              part.request(name, levels, connection | SECOND_ROUND, routed), new CheckedPart(part));
    }
  }

  private void finish(Reply reply) {
    if (Outgrown.is(reply) || Misrouted.isStale(reply)) {
      runWhole();
    } else {
      answer(reply);
    }
  }

  /**
   * A large reply that waited behind an earlier request would hold memory which that one may need.
   */
  private void runWhole() {
    if (client.stepAside()) {
      node.transactions()
          .run(
              new Transaction(arguments, context, levels.write()),
              (reply, segments) -> answer(reply));
    } else {
      caller.runLater(this::runWhole);
    }
  }

  private void answer(Reply reply) {
    finishers.forEach(Runnable::run);
    client.receive(reply);
  }

  @Override
  public void took(long nanos) {
    client.took(nanos);
  }

  @Override
  public long connection() {
    return client.connection();
  }

  @Override
  public boolean reserve(long replyBytes) {
    return client.reserve(replyBytes);
  }

  /** Takes the quiet time off the reply to a part. */
  private final class CheckedPart implements ReplyReceiver {
    private final SplitReply.Part part;

    CheckedPart(SplitReply.Part part) {
      this.part = part;
    }

    @Override
    public void receive(Reply reply) {
      receivePart(part, reply);
    }

    @Override
    public long connection() {
      return part.connection();
    }

    @Override
    public void took(long nanos) {
      part.took(nanos);
    }

    @Override
    public boolean reserve(long replyBytes) {
      return part.reserve(replyBytes);
    }
  }

  /** The same for the parts of a run. */
  private final class CheckedRun implements RunReceiver {
    private final RequestRun run;
    private final List<SplitReply.Part> parts;

    CheckedRun(RequestRun run, List<SplitReply.Part> parts) {
      this.run = run;
      this.parts = parts;
    }

    @Override
    public void receive(long answered) {
      for (long left = answered; left != 0; left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        receivePart(parts.get(index), run.reply(index));
      }
      // The merged reply bounds the values that it keeps.
      run.releaseReplies(answered);
    }

    @Override
    public long connection() {
      return client.connection();
    }

    @Override
    public boolean reserve(int index, long replyBytes) {
      return parts.get(index).reserve(replyBytes);
    }
  }
}
