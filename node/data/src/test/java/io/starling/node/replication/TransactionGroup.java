package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.antientropy.copy.KeyTally;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.command.Access;
import io.starling.node.command.ClientContext;
import io.starling.node.command.CommandServices;
import io.starling.node.command.LargeLimits;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.Words;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.keyspace.StoredSegment;
import io.starling.node.lua.LuaEngine;
import io.starling.node.lua.LuaSettings;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.script.Scripting;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.driver.TransactionRecovery;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Four segments with tiny pages, a driver and recovery. The keys b, c, d and a are in segments 0 to
 * 3.
 */
public final class TransactionGroup implements CommandServices {
  record Sent(SegmentRequest request, ReplyReceiver receiver) {}

  final TestGroup group;
  final TransactionDriver driver;
  final TestWorkers workers = new TestWorkers(this, done -> awaitUntil("a worker's step", done));
  TurnLimits turnLimits = TurnLimits.DEFAULT;
  LargeLimits limits = LargeLimits.DEFAULT;

  /** Of transactions, on the loop or on a worker. */
  int evaluations;

  long evaluatedUnits;

  /** The driver's steps that are never delivered. */
  Predicate<Step> lost = step -> false;

  /** The driver's steps that are sent again, as if the first reply were lost. */
  Predicate<Step> repeated = step -> false;

  /** The segment whose requests all fail. */
  int closed = -1;

  Sent lastLost;

  int pageBytes = 64;

  /** Changes the driver's steps. */
  UnaryOperator<Step> steps = step -> step;

  /** Whether a request takes a tick to arrive. */
  boolean slowNetwork;

  /** By segment, how far the wall clock that its requests meet is ahead. */
  final long[] aheadMillis;

  long driverAheadMillis;

  /** The segment in which a live import holds expiry. */
  int held = -1;

  /** While it is null, the driver forgets every layout that it learns. */
  KnownLayout known;

  private int evaluating;

  /** Changes the replies to the driver's lock steps. */
  UnaryOperator<Locked> lockReplies = locked -> locked;

  final TransactionRecovery recovery;
  private final Scripting scripting =
      new Scripting(
          new MemoryCatalog(),
          () ->
              new LuaEngine(
                  new LuaSettings("7.0.0", LuaSettings.BYTES_MAX, () -> 0, (warning, line) -> {})),
          new SplittableRandom(1));
  private final Deque<Sent> sent = new ArrayDeque<>();
  private final List<Sent> unserved = new ArrayList<>();

  private final SegmentLayout layout;

  public TransactionGroup(int nodes) {
    this(nodes, 4);
  }

  TransactionGroup(int nodes, int segments) {
    this(nodes, segments, FeatureLevel.LATEST);
  }

  TransactionGroup(int nodes, int segments, int featureLevel) {
    layout = new SegmentLayout(segments);
    aheadMillis = new long[segments];
    group =
        new TestGroup(nodes, layouts().get().segmentCount(), ReplicaSettings.DEFAULT, featureLevel);
    group.services = this;
    SegmentRouter lossy =
        (request, reply) -> {
          if (!request.isTransactionStep()) {
            submit(request, reply);
            return;
          }
          Step step = Steps.parse(Step.parser(), request.arguments().get(1));
          if (repeated.test(step)) {
            submit(edited(request, step), dropped -> {});
          }
          if (!lost.test(step)) {
            submit(
                edited(request, step),
                step.hasLock() ? answer -> reply.receive(edited(answer)) : reply);
          } else {
            lastLost = new Sent(request, reply);
          }
        };
    driver =
        new TransactionDriver(
            lossy,
            this,
            workers,
            () -> group.nanos,
            () -> group.now().wallMillis() + driverAheadMillis,
            new SplittableRandom(1));
    recovery =
        new TransactionRecovery(
            this::submit,
            kind ->
                reachable().flatMap(node -> node.shard.transactionRecords(kind).stream()).toList(),
            group.nanos);
  }

  private SegmentRequest edited(SegmentRequest request, Step step) {
    List<byte[]> arguments = new ArrayList<>(request.arguments());
    arguments.set(1, steps.apply(step).toByteArray());
    return new SegmentRequest(request.segment(), arguments, request.levels(), request.connection());
  }

  /** Makes a step look as release 2a0d317b sends or reads it. */
  static Step ofPreviousRelease(Step step) {
    Step.Builder old = step.toBuilder().clearBarrier();
    if (step.hasLock()) {
      old.getLockBuilder().clearNowMillis().clearYields().clearTrialFiles();
    }
    return old.build();
  }

  private Reply edited(Reply answer) {
    return answer instanceof Reply.Bulk(byte[] bytes)
        ? new Reply.Bulk(lockReplies.apply(Steps.parse(Locked.parser(), bytes)).toByteArray())
        : answer;
  }

  @Override
  public KnownLayout layouts() {
    return known == null ? new KnownLayout(layout) : known;
  }

  @Override
  public boolean isClockHeld() {
    return evaluating == held;
  }

  @Override
  public int pageBytes() {
    return pageBytes;
  }

  @Override
  public TurnLimits turnLimits() {
    return turnLimits;
  }

  @Override
  public LargeLimits limits() {
    return limits;
  }

  @Override
  public void coordinated(List<Integer> segments, long units, long began) {
    evaluations++;
    evaluatedUnits += units;
  }

  /** From now on, every transaction of the driver is large. */
  public void runAllOnWorkers() {
    workers.enabled = true;
    turnLimits = new TurnLimits(Long.MAX_VALUE, 11 << 20, 12 << 20, 1, 0);
  }

  @Override
  public Programs programs() {
    return scripting.programs();
  }

  /** Starts a script without declared keys. */
  CompletableFuture<Reply> eval(String script) {
    return run(Words.of("EVAL", script, "0"), new TreeMap<>());
  }

  public CompletableFuture<Reply> exec(List<List<byte[]>> commands) {
    return run(TransactionRequests.exec("", Access.GROW, commands), new TreeMap<>());
  }

  /** Starts a transaction of commands that are separated by semicolons. */
  CompletableFuture<Reply> multi(String commands) {
    return exec(
        Arrays.stream(commands.split("; ")).map(line -> Words.of(line.split(" "))).toList());
  }

  CompletableFuture<Reply> run(List<byte[]> arguments, SortedMap<Integer, String> watches) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    driver.run(
        new Transaction(arguments, ClientContext.DEFAULT, WriteLevel.QUORUM, watches),
        (reply, segments) -> result.complete(reply));
    return result;
  }

  /** Starts a request of its own connection, as routed by a layout. */
  CompletableFuture<Reply> routed(SegmentLayout by, int segment, String command) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    submit(
        new SegmentRequest(segment, Words.of(command.split(" ")), Levels.DEFAULT)
            .in(ClientContext.DEFAULT.routedBy(by.version())),
        result::complete);
    return result;
  }

  /** Starts an ordinary request. All come from one connection. */
  CompletableFuture<Reply> plain(int segment, String command) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    submit(
        new SegmentRequest(segment, Words.of(command.split(" ")), Levels.DEFAULT, 1),
        result::complete);
    return result;
  }

  public Reply await(CompletableFuture<Reply> result) {
    awaitUntil("a reply", result::isDone);
    return result.join();
  }

  String show(CompletableFuture<Reply> result) {
    return StoredSegment.show(StoredSegment.wire(await(result)));
  }

  /** Waits for the clean-up; then no record and no page without a head may remain. */
  public void assertNothingIsLeft() {
    List<SegmentCopy> copies =
        reachable().flatMap(node -> node.shard.replicas().stream()).map(Replica::copy).toList();
    awaitUntil(
        "the clean-up",
        () ->
            copies.stream()
                .noneMatch(copy ->
                    copy.census().hasGarbage()
                        || copy.census().hasTransactionRecords()
                        || stagedFiles(copy) > 0));
    assertEquals(0, workers.openFiles);
    copies.forEach(StoredSegment::assertOwnsAllPages);
  }

  static long stagedFiles(SegmentCopy copy) {
    KeyTally staged = new KeyTally();
    copy.census().addTo(staged, DatabaseMap.STAGING_SPACE);
    return staged.keys();
  }

  void awaitUntil(String what, BooleanSupplier condition) {
    group.await(
        what,
        () -> {
          sent.addAll(unserved);
          unserved.clear();
          driver.tick();
          recovery.tick(group.nanos);
          deliver();
          while (workers.enabled && !condition.getAsBoolean() && workers.runTask()) {
            deliver();
          }
          return condition.getAsBoolean();
        });
  }

  /** Lets everything happen that takes no time. */
  void deliver() {
    for (int left = slowNetwork ? sent.size() : Integer.MAX_VALUE;
        left > 0 && !sent.isEmpty();
        left--) {
      Sent next = sent.removeFirst();
      evaluating = next.request().segment();
      Now now =
          new Now(group.nanos, group.now().wallMillis() + aheadMillis[next.request().segment()]);
      if (next.request().segment() == closed) {
        next.receiver().receive(Reply.failure(ErrorCode.CLUSTERDOWN, "closed"));
      } else if (reachable()
          .noneMatch(node ->
              node.shard.submit(next.request(), next.receiver(), now)
                  instanceof Evaluation.Taken)) {
        unserved.add(next);
      }
      if (sent.isEmpty() || left == 1) {
        group.deliver();
      }
    }
  }

  void submit(SegmentRequest request, ReplyReceiver reply) {
    sent.add(new Sent(request, reply));
  }

  private Stream<TestNode> reachable() {
    return group.nodes.stream().filter(group::isReachable);
  }
}
