package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.node.chains.ChainSampler;
import io.starling.node.client.connection.Session;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.keys.SpanningCommands;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.command.Words;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.settings.ClientLimits;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys b and a are in segments 0 and 3. */
class SpanningReadTest {
  private final TransactionGroup cluster = new TransactionGroup(3);
  private final List<SegmentRequest> requests = new ArrayList<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private Predicate<SegmentRequest> delays = request -> false;
  private final List<Runnable> later = new ArrayList<>();
  private int level = FeatureLevel.LATEST;

  private final Session session =
      new Session(
          7,
          ConnectionSettings.of(
              new ClientLimits(1, 1 << 24, 1 << 24, Duration.ZERO),
              Credentials.OPEN,
              true,
              Levels.DEFAULT),
          new ConnectionOrder(this::route, cluster.layouts(), Runnable::run),
          new ChainSampler(),
          later::add,
          0);

  @BeforeEach
  void outlastTheStartOfThePrimaries() {
    IntStream.range(0, 4).forEach(cluster.group::awaitPrimary);
    cluster.group.ticks(200);
  }

  private void route(SegmentRequest request, ReplyReceiver reply) {
    requests.add(request);
    if (delays.test(request)) {
      delayed.add(() -> cluster.submit(request, reply));
    } else {
      cluster.submit(request, reply);
    }
  }

  private CompletableFuture<Reply> send(String line) {
    List<byte[]> arguments = Words.of(line.split(" "));
    CompletableFuture<Reply> result = new CompletableFuture<>();
    new AnyKeyRouting(
            new SpanningCommands(
                this::route, cluster.driver, NodeLevel.inMemory(level), () -> cluster.group.nanos))
        .submit(CommandTable.find(arguments.getFirst()), arguments, session, result::complete);
    cluster.deliver();
    return result;
  }

  private void release() {
    delays = request -> false;
    delayed.forEach(Runnable::run);
    delayed.clear();
  }

  /** One segment answers before the transaction, and the other after it. */
  private CompletableFuture<Reply> readAroundATransaction(String read, int lateSegment) {
    delays = request -> request.segment() == lateSegment;
    CompletableFuture<Reply> result = send(read);
    cluster.await(cluster.multi("SET a 1; SET b 1"));
    return result;
  }

  /** Stops a read when it has its fences. */
  private CompletableFuture<Reply> fence(String read) {
    CompletableFuture<Reply> result = readAroundATransaction(read, 0);
    release();
    delays = request -> request.connection() != 7 && request.segment() == 0;
    cluster.awaitUntil("the second round", () -> !delayed.isEmpty());
    return result;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"MGET a b|0|[1, 1]", "MGET a b|3|[1, 1]", "EXISTS a b|0|2", "TOUCH a b|3|2"})
  void seesAllOfATransactionThatCommitsBetweenItsParts(String read, int late, String expected) {
    CompletableFuture<Reply> result = readAroundATransaction(read, late);
    release();
    assertEquals(expected, cluster.show(result));
  }

  @Test
  void aNewPrimaryDoesNotVouchForTheTimeBeforeIt() {
    CompletableFuture<Reply> result = readAroundATransaction("MGET a b", 0);
    cluster.assertNothingIsLeft();
    cluster.group.cutOff(cluster.group.awaitPrimary(0));
    release();
    assertEquals("[1, 1]", cluster.show(result));
  }

  @Test
  void aFlushInATransactionCountsForAllKeys() {
    cluster.await(cluster.multi("SET a 1; SET b 1"));
    cluster.group.ticks(200);
    delays = request -> request.segment() == 0;
    CompletableFuture<Reply> result = send("MGET a b");
    cluster.await(cluster.multi("FLUSHDB"));
    release();
    assertEquals("[nil, nil]", cluster.show(result));
  }

  @Test
  void takesOneRoundBesideTransactionsOnOtherKeys() {
    CompletableFuture<Reply> result = readAroundATransaction("MGET {a}x {b}y", 0);
    release();
    assertEquals("[nil, nil]", cluster.show(result));
    assertEquals(2, requests.size());
  }

  @Test
  void sendsOnlyCommandsOfTheEarlierReleaseBelowLevelThree() {
    level = FeatureLevel.DATA_TYPES;
    assertEquals("[nil, nil]", cluster.show(send("MGET a b")));
    requests.forEach(request -> assertEquals("mget", request.command().name()));
  }

  @Test
  void theSecondRoundDoesNotSeeALaterWriteOfTheConnection() {
    CompletableFuture<Reply> read = fence("MGET a b");
    CompletableFuture<Reply> write = send("DEL b");
    cluster.group.ticks(3);
    release();
    assertEquals("[1, 1]", cluster.show(read));
    assertEquals("1", cluster.show(write));
  }

  /**
   * Under its own name, a part that is too large would become a request that waits for the fences.
   */
  @Test
  void theSecondRoundAlsoUsesTheCheckedReads() {
    CompletableFuture<Reply> read = fence("MGET a b");
    release();

    assertEquals("[1, 1]", cluster.show(read));
    assertEquals(
        Collections.nCopies(4, "segment.mget"),
        requests.stream().map(request -> request.command().name()).toList());
  }

  @ParameterizedTest
  @CsvSource({"0", "5000"})
  void fencesHoldUpOnlyTransactions(int furtherKeys) {
    String read =
        "EXISTS a b"
            + IntStream.range(0, furtherKeys)
                .mapToObj(i -> " {b}" + i)
                .collect(Collectors.joining());
    CompletableFuture<Reply> fenced = fence(read);
    List<Runnable> first = List.copyOf(delayed);
    delayed.clear();
    delays = request -> false;
    long start = cluster.group.nanos;

    assertEquals("OK", cluster.show(cluster.plain(0, "SET b 2")));
    CompletableFuture<Reply> other = new CompletableFuture<>();
    cluster.driver.fenced(
        List.of(new DatabaseKey(0, Key.of("b"))),
        result -> result.accept(Reply.OK),
        (reply, segments) -> other.complete(reply));
    assertEquals("OK", cluster.show(other));
    CompletableFuture<Reply> transaction = cluster.multi("DEL b; DEL c");
    cluster.awaitUntil("half a second", () -> cluster.group.nanos - start > 500_000_000);
    assertFalse(transaction.isDone());

    first.forEach(Runnable::run);
    assertEquals("2", cluster.show(fenced));
    assertEquals("[1, 0]", cluster.show(transaction));
  }

  @Test
  void aSlowReadKeepsItsFences() {
    CompletableFuture<Reply> read = fence("MGET a b");
    CompletableFuture<Reply> transaction = cluster.multi("SET a 2; SET b 2");
    long start = cluster.group.nanos;
    cluster.awaitUntil("three seconds", () -> cluster.group.nanos - start > 3_000_000_000L);
    release();
    assertEquals("[1, 1]", cluster.show(read));
    assertEquals("[OK, OK]", cluster.show(transaction));
  }

  @Test
  void readsAgainIfAFenceWasBroken() {
    CompletableFuture<Reply> read = fence("MGET a b");
    cluster.lost = step -> step.getLock().getFence() && step.getGrant() != 0;
    assertEquals("[OK, OK]", cluster.show(cluster.multi("SET a 2; SET b 2")));
    release();
    assertEquals("[2, 2]", cluster.show(read));
  }
}
