package io.starling.node.client.keys;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.Databases;
import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Commands about all keys: a series of internal requests to the segments that the port covers. */
public final class WholeKeyspace {
  private static final byte[] COUNT = ascii("segment.count");
  private static final byte[] FLUSH = ascii("segment.flush");
  private static final byte[] FLUSH_ALL = ascii("segment.flushall");

  private final SegmentRouter router;
  private final SegmentLayout layout;
  private final KeyRouting routing;
  private final RandomGenerator random;
  private final NodeLevel level;
  private final RequestMemory memory;

  /**
   * The keyspace as one port shows it.
   *
   * @param random for RANDOMKEY; used in several threads
   */
  public WholeKeyspace(
      SegmentRouter router,
      SegmentLayout layout,
      KeyRouting routing,
      RandomGenerator random,
      NodeLevel level,
      RequestMemory memory) {
    this.memory = memory;
    this.level = level;
    this.router = router;
    this.layout = layout;
    this.routing = routing;
    this.random = random;
  }

  /** Answers a command that is evaluated by every segment. */
  public void submit(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    Levels levels = caller.levels();
    SegmentRouter selected = router.in(caller.context());
    Runnable answer =
        switch (((ExecutionScope.ByEverySegment) command.scope()).sweep()) {
          case SCAN -> () -> scan(arguments, caller, reply);
          case KEYS ->
              () ->
                  new KeysSearch(selected, coveredSegments(), caller, memory, reply)
                      .start(arguments.get(1));
          case RANDOM_KEY ->
              () -> new RandomKeySearch(selected, coveredSegments(), levels, reply).start(random);
          case COUNT -> () -> count(caller, reply);
          case FLUSH_DATABASE -> () -> flush(FLUSH, arguments, caller, reply);
          // Level 1 has one database, and its primaries know only the flush of one.
          case FLUSH_ALL ->
              () -> flush(level.hasDataTypes() ? FLUSH_ALL : FLUSH, arguments, caller, reply);
          // The plain port runs it as a transaction, and the cluster port refuses it.
          case SWAP_DATABASES -> () -> reply.receive(CommandErrors.unknownCommand(arguments));
        };
    answer.run();
  }

  /** Number of keys in a slot; the slot exists. */
  public void countInSlot(int slot, Levels levels, ReplyReceiver reply) {
    new SlotSearch(router, layout.segmentOfSlot(slot), slot, levels).count(reply);
  }

  /** At most {@code keyCountMax} keys of a slot; the slot exists. */
  public void keysInSlot(int slot, long keyCountMax, Levels levels, ReplyReceiver reply) {
    new SlotSearch(router, layout.segmentOfSlot(slot), slot, levels).keys(keyCountMax, reply);
  }

  private void scan(List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    ScanCursor.parse(arguments.get(1))
        .ifPresentOrElse(
            cursor -> {
              int[] scanned =
                  segments(routing.scannedSegments(caller, cursor.equals(ScanCursor.START)));
              new ScanStep(router.in(caller.context()), scanned, arguments, caller.levels())
                  .from(cursor, reply);
            },
            () -> reply.receive(Reply.failure(ErrorCode.ERR, "invalid cursor")));
  }

  private void count(Caller caller, ReplyReceiver reply) {
    sweep(
        List.of(COUNT),
        coveredSegments(),
        caller,
        (failures, sum) ->
            reply.receive(failures.any() ? failures.merged(false) : Reply.number(sum)));
  }

  /**
   * Flushes the whole cluster on either port: a client may not know every primary, and roles move
   * while it asks them.
   */
  private void flush(
      byte[] internalCommand, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    try {
      Databases.checkFlushMode(arguments);
    } catch (RefusedException refused) {
      reply.receive(Reply.failure(refused.code(), refused.text()));
      return;
    }
    sweep(
        List.of(internalCommand),
        segments(segment -> true),
        caller,
        (failures, sum) -> reply.receive(failures.any() ? failures.merged(true) : Reply.OK));
  }

  private void sweep(
      List<byte[]> request, int[] segments, Caller caller, SegmentSweep.Outcome outcome) {
    new SegmentSweep(
            router.in(caller.context()),
            segments,
            new SegmentRequest(0, request, caller.levels()),
            outcome)
        .start();
  }

  private int[] coveredSegments() {
    return segments(routing::covers);
  }

  private int[] segments(IntPredicate wanted) {
    return IntStream.range(0, layout.segmentCount()).filter(wanted).toArray();
  }

  static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
