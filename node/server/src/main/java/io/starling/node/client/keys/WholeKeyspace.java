package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.Ascii;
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
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Commands about all keys: a series of internal requests to the segments that the port covers. */
public final class WholeKeyspace {
  private static final int PLAIN_PASSES_MAX = 4;
  private static final byte[] COUNT = ascii("segment.count");
  private static final byte[] SYNC = ascii("segment.sync");
  private static final byte[] FLUSH = ascii("segment.flush");
  private static final byte[] FLUSH_ALL = ascii("segment.flushall");

  private final SegmentRouter router;
  private final KnownLayout layouts;
  private final TransactionRunner transactions;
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
      SpanningCommands node,
      KnownLayout layouts,
      KeyRouting routing,
      RandomGenerator random,
      RequestMemory memory) {
    this.memory = memory;
    this.level = node.level();
    this.router = node.router();
    this.transactions = node.transactions();
    this.layouts = layouts;
    this.routing = routing;
    this.random = random;
  }

  /** Answers a command that is evaluated by every segment. */
  public void submit(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    submit(command, arguments, caller, reply, 1);
  }

  private void submit(
      Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply, int passes) {
    var kind = ((ExecutionScope.ByEverySegment) command.scope()).sweep();

    Runnable again = () -> submit(command, arguments, caller, reply, passes + 1);
    // A long pass might never fit between two transfers, and keys can slip behind a flush.
    ReplyReceiver flushed =
        answer ->
            reply.receive(
                answer instanceof Reply.Failure failure ? PartFailures.partial(failure) : answer);
    Pass pass =
        switch (kind) {
          case SCAN, RANDOM_KEY, SWAP_DATABASES -> new Pass(caller.context(), reply, again);
          case KEYS, COUNT ->
              new Pass(
                  caller.context(),
                  reply,
                  () ->
                      (passes >= PLAIN_PASSES_MAX && coversAll()
                              ? atomically(arguments, caller, reply)
                              : again)
                          .run());
          case FLUSH_DATABASE, FLUSH_ALL ->
              new Pass(
                  caller.context(),
                  answer -> (Misrouted.isStale(answer) ? flushed : reply).receive(answer),
                  atomically(arguments, caller, flushed));
        };
    Runnable answer =
        switch (kind) {
          case SCAN -> () -> scan(arguments, caller, pass);
          case KEYS ->
              () ->
                  new KeysSearch(pass, pass.segments(routing::covers), caller, memory, pass)
                      .start(arguments.get(1));
          case RANDOM_KEY ->
              () ->
                  new RandomKeySearch(pass, pass.segments(routing::covers), caller.levels(), pass)
                      .start(random);
          case COUNT -> () -> count(caller, pass);
          case FLUSH_DATABASE -> () -> flush(FLUSH, arguments, caller, pass);
          // Level 1 has one database, and its primaries know only the flush of one.
          case FLUSH_ALL ->
              () -> flush(level.hasDataTypes() ? FLUSH_ALL : FLUSH, arguments, caller, pass);
          // The plain port runs it as a transaction, and the cluster port refuses it.
          case SWAP_DATABASES -> () -> reply.receive(CommandErrors.unknownCommand(arguments));
        };
    answer.run();
  }

  private boolean coversAll() {
    return IntStream.range(0, layouts.get().segmentCount()).allMatch(routing::covers);
  }

  private Runnable atomically(List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    return () ->
        transactions.run(
            new Transaction(arguments, caller.context(), caller.levels().write()),
            (answer, segments) -> reply.receive(answer));
  }

  /** Answers OK once all acknowledged writes are on the disks of a majority of their copies. */
  public void sync(ReplyReceiver reply) {
    Pass pass = new Pass(ClientContext.DEFAULT, reply, () -> sync(reply));
    new SegmentSweep(
            pass,
            pass.segments(segment -> true),
            new SegmentRequest(0, List.of(SYNC), Levels.DEFAULT),
            (failures, sum) -> pass.receive(failures.any() ? failures.merged(false) : Reply.OK))
        .start();
  }

  /** Number of keys in a slot; the slot exists. */
  public void countInSlot(int slot, Levels levels, ReplyReceiver reply) {
    Pass pass = new Pass(ClientContext.DEFAULT, reply, () -> countInSlot(slot, levels, reply));
    new SlotSearch(pass, pass.layout.segmentsOfSlot(slot), slot, levels).count(pass);
  }

  /** At most {@code keyCountMax} keys of a slot; the slot exists. */
  public void keysInSlot(int slot, long keyCountMax, Levels levels, ReplyReceiver reply) {
    Pass pass =
        new Pass(ClientContext.DEFAULT, reply, () -> keysInSlot(slot, keyCountMax, levels, reply));
    new SlotSearch(pass, pass.layout.segmentsOfSlot(slot), slot, levels).keys(keyCountMax, pass);
  }

  private void scan(List<byte[]> arguments, Caller caller, Pass pass) {
    ScanCursor.parse(arguments.get(1), pass.layout)
        .ifPresentOrElse(
            cursor -> {
              int[] scanned =
                  pass.segments(
                      routing.scannedSegments(caller, Ascii.spells(arguments.get(1), "0")));
              new ScanStep(pass, pass.layout, scanned, arguments, caller.levels())
                  .from(cursor, pass);
            },
            () -> pass.receive(Reply.failure(ErrorCode.ERR, "invalid cursor")));
  }

  private void count(Caller caller, Pass pass) {
    pass.sweep(
        COUNT,
        routing::covers,
        caller,
        (failures, sum) ->
            pass.receive(failures.any() ? failures.merged(false) : Reply.number(sum)));
  }

  /**
   * Flushes the whole cluster on either port: a client may not know every primary, and roles move
   * while it asks them.
   */
  private void flush(byte[] internalCommand, List<byte[]> arguments, Caller caller, Pass pass) {
    try {
      Databases.checkFlushMode(arguments);
    } catch (RefusedException refused) {
      pass.receive(Reply.failure(refused.code(), refused.text()));
      return;
    }
    pass.sweep(
        internalCommand,
        segment -> true,
        caller,
        (failures, sum) ->
            pass.receive(failures.any() ? failures.merged(!failures.areStale()) : Reply.OK));
  }

  /** The requests of one command by one layout. Each further pass needs a later one. */
  private final class Pass implements SegmentRouter, ReplyReceiver {
    private final SegmentLayout layout = layouts.get();
    private final ClientContext context;
    private final ReplyReceiver client;
    private final Runnable ifStale;
    private int refusing;

    Pass(ClientContext context, ReplyReceiver client, Runnable ifStale) {
      this.context = context.routedBy(layout.version());
      this.client = client;
      this.ifStale = ifStale;
    }

    int[] segments(IntPredicate wanted) {
      return IntStream.range(0, layout.segmentCount()).filter(wanted).toArray();
    }

    void sweep(byte[] command, IntPredicate wanted, Caller caller, SegmentSweep.Outcome outcome) {
      new SegmentSweep(
              this,
              segments(wanted),
              new SegmentRequest(0, List.of(command), caller.levels()),
              outcome)
          .start();
    }

    @Override
    public void submit(SegmentRequest request, ReplyReceiver receiver) {
      router.submit(
          request.in(context),
          reply -> {
            refusing = Misrouted.isStale(reply) ? request.segment() : refusing;
            receiver.receive(reply);
          });
    }

    @Override
    public void receive(Reply reply) {
      if (!Misrouted.isStale(reply)) {
        client.receive(reply);
        return;
      }
      router.refreshLayout(
          refusing,
          layouts,
          ignored -> {
            if (layouts.get().version() > layout.version()) {
              ifStale.run();
            } else {
              client.receive(reply);
            }
          });
    }
  }

  static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
