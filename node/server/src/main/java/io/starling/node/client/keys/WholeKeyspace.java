package io.starling.node.client.keys;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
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
      NodeLevel level) {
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
    switch (command.name()) {
      case "scan" -> scan(arguments, caller, reply);
      case "keys" ->
          new KeysSearch(selected, coveredSegments(), levels, reply).start(arguments.get(1));
      case "randomkey" ->
          new RandomKeySearch(selected, coveredSegments(), levels, reply).start(random);
      case "dbsize" -> count(caller, reply);
      case "flushall", "flushdb" -> change(command, arguments, caller, reply);
      default -> reply.receive(CommandErrors.unknownCommand(arguments));
    }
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
   * Changes the whole cluster on either port: a client may not know every primary, and roles move
   * while it asks them.
   */
  private void change(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    List<byte[]> request;
    try {
      request = forSegment(command, arguments);
    } catch (RefusedException refused) {
      reply.receive(Reply.failure(refused.code(), refused.text()));
      return;
    }
    sweep(
        request,
        segments(segment -> true),
        caller,
        (failures, sum) -> reply.receive(failures.any() ? failures.merged(true) : Reply.OK));
  }

  private List<byte[]> forSegment(Command command, List<byte[]> arguments) {
    Databases.checkFlushMode(arguments);
    // Level 1 has one database, and primaries that know no other flush.
    return List.of(command.name().equals("flushall") && level.hasDataTypes() ? FLUSH_ALL : FLUSH);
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
