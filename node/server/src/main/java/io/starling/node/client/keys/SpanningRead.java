package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.CheckedReads;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * An MGET, EXISTS or TOUCH across segments that sees all or nothing of every transaction
 * (docs/design/transactions.md#reads-across-segments).
 *
 * <p>A part can miss a transaction only if it is read before the transaction has locked its keys.
 * So if every transaction that some part saw held all its locks before the read began, no part has
 * missed one. Each part's quiet time shows that. Otherwise the keys are read again behind fences.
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
    this.connection = caller.orderOf(command);
    this.context = caller.context();
    this.client = client;
    this.startedNanos = node.nanos().getAsLong();
  }

  void start() {
    SplitReply merged = new SplitReply(command, split, this);
    Collection<SplitReply.Part> parts = merged.plan(arguments, node.layout(), caller::accesses);
    if (!merged.accepts(parts)) {
      return;
    }
    byte[] name = CheckedReads.nameOf(command);
    for (SplitReply.Part part : parts) {
      SegmentRequest request = part.request(name, levels, connection, context);
      caller.router().submitRepeatable(request, new CheckedPart(part), finishers::add);
    }
  }

  /** Takes the merged result of the first round. */
  @Override
  public void receive(Reply merged) {
    long elapsed = node.nanos().getAsLong() - startedNanos;
    if (merged instanceof Reply.Failure || quietNanos > elapsed + elapsed / DRIFT_MARGIN) {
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
   * that waits for the fences. The first round has reserved the room for the reply.
   */
  private void readAgain(Consumer<Reply> result) {
    SplitReply merged = new SplitReply(command, split, result::accept);
    for (SplitReply.Part part : merged.plan(arguments, node.layout(), segment -> {})) {
      node.router()
          .submit(
              part.request(arguments.getFirst(), levels, connection | SECOND_ROUND, context), part);
    }
  }

  private void finish(Reply reply) {
    finishers.forEach(Runnable::run);
    client.receive(reply);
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
      if (reply instanceof Reply.Failure) {
        part.receive(reply);
      } else {
        quietNanos = Math.min(quietNanos, CheckedReads.quietNanosOf(reply));
        part.receive(CheckedReads.resultOf(reply));
      }
    }

    @Override
    public long connection() {
      return part.connection();
    }

    @Override
    public boolean reserve(long replyBytes) {
      return part.reserve(replyBytes);
    }
  }
}
