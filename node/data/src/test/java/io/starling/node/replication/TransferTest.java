package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * What clients meet while one transfer takes the keys with the tag c from segment 1 to segment 2.
 * The keys b, d and a are in segments 0, 2 and 3.
 */
class TransferTest {
  private static final int SOURCE = 1;
  private static final int TARGET = 2;
  private static final int STRINGS = 40;

  /** Of a string that spans pages of the log, a list within it, and one in a staged file. */
  private static final List<String> READS =
      List.of(
          "GET {c}long",
          "LRANGE {c}short 0 -1",
          "LRANGE {c}staged 0 -1",
          "GET {c}absent",
          "MGET" + words(" {c}%d", STRINGS));

  private final TransactionGroup cluster = new TransactionGroup(3);
  private final SegmentLayout founding = cluster.layouts().get();
  private final LayoutChange change;
  private final List<String> values;

  TransferTest() {
    IntStream.range(0, STRINGS).forEach(i -> show(founding, SOURCE, "SET {c}" + i + " value" + i));
    show(founding, SOURCE, "SET {c}long " + words("%d,", 2_000));
    show(founding, SOURCE, "RPUSH {c}short" + words(" element%d", 12));
    show(founding, SOURCE, "RPUSH {c}staged" + words(" element%d", 300));
    values = read(founding, SOURCE);
    LayoutChange order = new LayoutOrders(founding, 0, "test").merge(SOURCE, TARGET);
    assertEquals(Reply.number(0), cluster.await(start(order)));
    LayoutTask task = LayoutTask.all(order.next()).getFirst();
    change = task.advance(task.next().endSlot(), 0);
  }

  private static String words(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private String show(SegmentLayout by, int segment, String command) {
    return cluster.show(cluster.routed(by, segment, command));
  }

  private List<String> read(SegmentLayout by, int segment) {
    return READS.stream().map(command -> show(by, segment, command)).toList();
  }

  private CompletableFuture<Reply> start(LayoutChange next) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    cluster.driver.changeLayout(next, result::complete);
    return result;
  }

  /** No time passes once the step is lost, so that recovery does not continue. */
  private void transferUntil(Predicate<Step> lost) {
    CompletableFuture<Reply> found = new CompletableFuture<>();
    cluster.driver.findKeys(
        SOURCE, change.transfer().keys().toBuilder().setBytesMax(1 << 20).build(), found::complete);
    assertInstanceOf(Reply.Bulk.class, cluster.await(found));
    cluster.lost = lost;
    CompletableFuture<Reply> _ = start(change);
    cluster.awaitUntil("the step", () -> cluster.lastLost != null);
  }

  /** Segment 0 has resolved its intent, and the others have applied one part of their logs. */
  private void transferUntilApplying() {
    int[] resolves = {0};
    transferUntil(step -> step.hasResolve() && ++resolves[0] > 3);
  }

  private boolean waits(SegmentLayout by, int segment, String command) {
    CompletableFuture<Reply> reply = cluster.routed(by, segment, command);
    cluster.deliver();
    return !reply.isDone();
  }

  @Test
  void theSourceServesReadsWhileItsKeysAreCopied() {
    transferUntil(Step::hasPrepare);

    assertFalse(waits(founding, SOURCE, "GET {c}1"));
    assertEquals(values, read(founding, SOURCE));
    assertTrue(waits(founding, SOURCE, "SET {c}1 other"));
  }

  @Test
  void aReadThatWouldExpireAKeyWaits() {
    show(founding, SOURCE, "SET {c}brief value PX 5000");
    transferUntil(Step::hasPrepare);
    cluster.aheadMillis[SOURCE] = 6_000;

    assertTrue(waits(founding, SOURCE, "GET {c}brief"));
  }

  @Test
  void neitherSegmentServesThemWhileTheOutcomeIsOpen() {
    transferUntil(Step::hasDecide);

    assertTrue(waits(founding, SOURCE, "GET {c}1"));
    assertTrue(waits(change.next(), TARGET, "GET {c}1"));
  }

  @Test
  void segmentZeroDelaysNoScan() {
    transferUntil(Step::hasDecide);

    assertFalse(waits(founding, 0, "segment.count"));
    assertTrue(waits(founding, SOURCE, "segment.count"));
  }

  @Test
  void theTargetServesReadsWhileItAppliesItsLog() {
    transferUntilApplying();

    assertEquals(Misrouted.STALE, cluster.await(cluster.routed(founding, SOURCE, "GET {c}1")));
    assertEquals(values, read(change.next(), TARGET));
    assertTrue(waits(change.next(), TARGET, "segment.count"));
    assertTrue(waits(change.next(), TARGET, "SET {c}1 other"));
  }

  @Test
  void aReadThatNeedsMuchOfTheLogWaits() {
    String value = "v".repeat(50_000);
    IntStream.range(0, 8).forEach(i -> show(founding, SOURCE, "SET {c}large" + i + " " + value));
    transferUntilApplying();

    assertFalse(waits(change.next(), TARGET, "EXISTS {c}large0 {c}large1"));
    assertTrue(waits(change.next(), TARGET, "EXISTS" + words(" {c}large%d", 8)));
  }

  @Test
  void aNewPrimaryOfTheTargetLocksTheKeysThatAreStillInTheLog() {
    transferUntilApplying();
    TestNode primary = cluster.group.awaitPrimary(TARGET);
    cluster.group.cutOff(primary);
    cluster.group.ticks(200);

    assertNotEquals(primary, cluster.group.awaitPrimary(TARGET));
    assertTrue(waits(change.next(), TARGET, READS.getLast()));
    cluster.awaitUntil(
        "the log to be applied",
        () -> !LargeLock.is(cluster.await(cluster.routed(change.next(), TARGET, "segment.count"))));
    assertEquals(values, read(change.next(), TARGET));
  }

  @Test
  void aTransactionStartsAgainOnlyIfItsOwnKeysHaveMoved() {
    transferUntilApplying();
    cluster.lost = step -> false;
    cluster.known = new KnownLayout(founding);

    assertInstanceOf(Reply.Array.class, cluster.await(cluster.multi("SET b 1; SET d 1; SET a 1")));
    assertEquals(founding, cluster.known.get());
    assertInstanceOf(Reply.Array.class, cluster.await(cluster.multi("SET b 2; SET {c}1 2")));
    assertEquals(show(founding, 0, "GET b"), show(change.next(), TARGET, "GET {c}1"));
  }
}
