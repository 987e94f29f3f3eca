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
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Commands about all keys: a series of internal requests to the segments that the port covers. */
public final class WholeKeyspace {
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
    Runnable again = () -> submit(command, arguments, caller, reply);
    Runnable answer =
        switch (((ExecutionScope.ByEverySegment) command.scope()).sweep()) {
          case SCAN -> () -> scan(arguments, caller, new Pass(caller.context(), reply, again));
          case KEYS -> () -> keys(arguments, caller, reply);
          case RANDOM_KEY -> () -> randomKey(caller, new Pass(caller.context(), reply, again));
          case COUNT -> () -> count(caller.context(), caller.levels(), new TreeMap<>(), reply);
          case FLUSH_DATABASE -> () -> flush(FLUSH, arguments, caller, reply);
          // Level 1 has one database, and its primaries know only the flush of one.
          case FLUSH_ALL ->
              () -> flush(level.hasDataTypes() ? FLUSH_ALL : FLUSH, arguments, caller, reply);
          // The plain port runs it as a transaction, and the cluster port refuses it.
          case SWAP_DATABASES -> () -> reply.receive(CommandErrors.unknownCommand(arguments));
        };
    answer.run();
  }

  private void keys(List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    Runnable ifOutrun =
        () -> {
          if (IntStream.range(0, layouts.get().segmentCount()).allMatch(routing::covers)) {
            atomically(arguments, caller, reply).run();
          } else {
            reply.receive(Misrouted.STALE);
          }
        };
    byte[] pattern = arguments.get(1);
    SegmentRouter timed = (request, page) -> router.submit(request, reply.timing(page::receive));
    new KeysSearch(timed, layouts, routing::covers, pattern, caller, memory, reply, ifOutrun)
        .start();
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
    ScanCursor.parse(arguments.get(1), pass.layout, level.current())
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

  private void randomKey(Caller caller, Pass pass) {
    new RandomKeySearch(pass, pass.segments(routing::covers), caller.levels(), pass).start(random);
  }

  /** A segment's keys, by a version of the layout. */
  private record Count(long keys, int layoutVersion) {}

  /** After a transfer, only the segments that have gained or lost keys are counted again. */
  private void count(
      ClientContext context, Levels levels, Map<Integer, Count> counts, ReplyReceiver reply) {
    Pass pass = new Pass(context, reply, () -> count(context, levels, counts, reply));
    counts
        .entrySet()
        .removeIf(each -> pass.layout.generation(each.getKey()) > each.getValue().layoutVersion());
    SegmentRouter noting =
        (request, receiver) ->
            pass.submit(
                request,
                answer -> {
                  if (answer instanceof Reply.Number(long keys)) {
                    counts.put(request.segment(), new Count(keys, pass.layout.version()));
                  }
                  receiver.receive(answer);
                });
    long counted = counts.values().stream().mapToLong(Count::keys).sum();
    new SegmentSweep(
            noting,
            pass.segments(segment -> routing.covers(segment) && !counts.containsKey(segment)),
            new SegmentRequest(0, List.of(COUNT), levels),
            (failures, sum) ->
                pass.receive(failures.any() ? failures.merged(false) : Reply.number(counted + sum)))
        .start();
  }

  /**
   * Flushes the whole cluster on either port: a client may not know every primary, and roles move
   * while it asks them.
   */
  private void flush(
      byte[] internalCommand, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    ReplyReceiver flushed =
        answer ->
            reply.receive(
                answer instanceof Reply.Failure failure ? PartFailures.partial(failure) : answer);
    // Keys can slip behind a flush, so it is repeated as a transaction.
    Pass pass =
        new Pass(
            caller.context(),
            answer -> (Misrouted.isStale(answer) ? flushed : reply).receive(answer),
            atomically(arguments, caller, flushed));
    try {
      Databases.checkFlushMode(arguments);
    } catch (RefusedException refused) {
      pass.receive(Reply.failure(refused.code(), refused.text()));
      return;
    }
    new SegmentSweep(
            pass,
            pass.segments(segment -> true),
            new SegmentRequest(0, List.of(internalCommand), caller.levels()),
            (failures, sum) ->
                pass.receive(failures.any() ? failures.merged(!failures.areStale()) : Reply.OK))
        .start();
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

    @Override
    public void submit(SegmentRequest request, ReplyReceiver receiver) {
      router.submit(
          request.in(context),
          client.timing(reply -> {
            refusing = Misrouted.isStale(reply) ? request.segment() : refusing;
            receiver.receive(reply);
          }));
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
