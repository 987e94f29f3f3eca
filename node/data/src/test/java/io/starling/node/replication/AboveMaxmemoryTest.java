package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Access;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Both backups are above their limit with {@code noeviction}, and the primary has none. */
final class AboveMaxmemoryTest {
  private static final int HEARTBEAT_TICKS = 30;

  private final TransactionGroup cluster = new TransactionGroup(3);
  private final TestNode primary = cluster.group.awaitPrimary(0);
  private final List<TestNode> backups =
      cluster.group.nodes.stream().filter(node -> node != primary).toList();

  @Test
  void theWriteThatFindsThemFullCommitsAndItsKeysStayUsable() {
    call("SET b old");
    limit(backups, 1);
    assertEquals("OK", call("SET b new"));
    assertEquals("OOM", call("SET b newer"));
    assertEquals("new", call("GET b"));
    assertEquals("1", call("EXISTS b"));
    assertEquals("1", call("segment.count"));
    assertEquals("1", call("UNLINK b"));
    assertEquals("OK", call("segment.flush"));
    assertAllCopiesAreEqual();
  }

  @Test
  void aDeleteQueuedBehindThatWriteIsApplied() {
    limit(backups, 1);
    var set = cluster.plain(0, "MSET b 1 {b}2 2");
    var delete = cluster.plain(0, "DEL b");
    assertEquals("OK 1", show(set) + " " + show(delete));
    assertAllCopiesAreEqual();
  }

  @Test
  void otherSegmentsRefuseAtOnceToo() {
    limit(backups, 1);
    assertEquals("OK", call("SET b v"));
    assertEquals("OOM", show(cluster.plain(1, "SET c v")));
  }

  @Test
  void heartbeatsTellWhenTheyAreFullAndWhenTheyHaveRoomAgain() {
    limit(backups, 1);
    cluster.group.ticks(HEARTBEAT_TICKS);
    assertEquals("OOM", call("SET b v"));
    limit(backups.subList(0, 1), 0);
    cluster.group.ticks(HEARTBEAT_TICKS);
    assertEquals("OK", call("SET b v"));
    assertAllCopiesAreEqual();
  }

  @Test
  void commandsThatNeedNoMemoryWorkEvenIfTheyAddAFewBytes() {
    call("RPUSH b" + " element".repeat(40));
    call("SET {b}short v");
    fill();
    assertEquals("element", call("LPOP b"));
    assertEquals("OK", call("RENAME {b}short {b}much-longer"));
    assertEquals("1", call("PEXPIRE b 50"));
    cluster.awaitUntil("the expiry", () -> backups.getFirst().copy(0).keyCount() == 1);
    cluster.assertNothingIsLeft();
    assertAllCopiesAreEqual();
  }

  @Test
  void transactionsAcrossSegmentsMoveAndDeleteButDoNotAdd() {
    call("RPUSH b" + " element".repeat(40));
    cluster.await(cluster.plain(3, "SET a v"));
    fill();
    assertEquals("OOM", show(cluster.multi("SET c v; SET d v")));
    assertEquals("[OK, OK]", show(edit("RENAME b c; RENAME a b")));
    assertEquals("[element, 1]", show(edit("LPOP c; DEL b")));
    cluster.assertNothingIsLeft();
    assertAllCopiesAreEqual();
  }

  @Test
  void oneFullBackupIsEnoughWhileTheOtherIsAway() {
    cluster.group.cutOff(backups.getLast());
    cluster.group.ticks(10 * HEARTBEAT_TICKS);
    limit(backups.subList(0, 1), 1);
    assertEquals("OK", call("SET b v"));
    assertEquals("OOM", call("SET b w"));
    assertEquals("1", call("DEL b"));
  }

  @Test
  void aFailoverToAFullNodeKeepsKeysUsable() {
    limit(backups, 1);
    assertEquals("OK", call("SET b v"));
    cluster.group.cutOff(primary);
    assertEquals("v", call("GET b"));
    assertEquals("1", call("DEL b"));
  }

  @Test
  void disksAtTheirReserveStopGrowthBeforeAWriteIsRefused() {
    call("SET b v");
    backups.forEach(node -> node.quota.diskShort(true));
    cluster.group.ticks(HEARTBEAT_TICKS);
    assertEquals("DISKFULL", call("SET b w"));
    assertEquals("1", call("DEL b"));
  }

  @Test
  void deletesPassAWriteForWhichTheirStoresCannotGrow() {
    call("SET b v");
    backups.forEach(node -> node.store(0).stopGrowth(true));
    assertEquals("UNKNOWN", call("SET {b}blocked v"));
    assertEquals("DISKFULL", call("SET {b}next v"));
    assertEquals("1", call("DEL b"));
    backups.forEach(node -> node.store(0).stopGrowth(false));
    cluster.awaitUntil("the resend", () -> backups.getFirst().copy(0).keyCount() == 1);
    assertEquals("v", call("GET {b}blocked"));
    assertEquals("OK", call("SET {b}next v"));
  }

  /** A script that has written may use commands that need memory, as in Redis. */
  @Test
  void scriptsMayShrinkTheDataButNotGrowIt() {
    for (String other : List.of("{b}other", "c")) {
      limit(backups, 0);
      cluster.group.ticks(HEARTBEAT_TICKS);
      call("RPUSH b" + " element".repeat(400));
      call("SET {b}small v");
      fill();
      String copy = "redis.call('del',KEYS[2]);redis.call('copy',KEYS[1],KEYS[2])";
      String replace = "redis.call('del',KEYS[1]);return(redis.call('incr',KEYS[2]))";
      long used = primary.quota.usedBytes();

      assertEquals("OOM", eval(copy, other, /* inMulti= */ false));
      assertEquals("OOM", eval(copy, other, /* inMulti= */ true));
      assertTrue(primary.quota.usedBytes() <= used);
      assertEquals("1", eval(replace, other, /* inMulti= */ false));
    }
  }

  private String eval(String script, String other, boolean inMulti) {
    String command = "EVAL " + script + " 2 b " + other;
    boolean across = !other.startsWith("{b}");
    List<byte[]> request = inMulti ? editRequest(command) : Words.of(command.split(" "));
    return show(across ? cluster.run(request, new TreeMap<>()) : submit(request));
  }

  private CompletableFuture<Reply> submit(List<byte[]> request) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    cluster.submit(new SegmentRequest(0, request, Levels.DEFAULT, 1), result::complete);
    return result;
  }

  private CompletableFuture<Reply> edit(String commands) {
    return cluster.run(editRequest(commands), new TreeMap<>());
  }

  private static List<byte[]> editRequest(String commands) {
    return TransactionRequests.exec(
        "",
        Access.EDIT,
        Arrays.stream(commands.split("; ")).map(line -> Words.of(line.split(" "))).toList());
  }

  private void fill() {
    limit(backups, 1);
    cluster.group.ticks(HEARTBEAT_TICKS);
  }

  private static void limit(List<TestNode> nodes, long bytes) {
    nodes.forEach(node -> node.quota.changeLimit(was -> MemoryLimit.NONE.withBytes(bytes)));
  }

  private String call(String command) {
    return show(cluster.plain(0, command));
  }

  private String show(CompletableFuture<Reply> result) {
    return cluster.await(result) instanceof Reply.Failure failure
        ? failure.code().toString()
        : cluster.show(result);
  }

  private void assertAllCopiesAreEqual() {
    for (int segment = 0; segment < cluster.layouts().get().segmentCount(); segment++) {
      for (TestNode backup : backups) {
        assertEquals(primary.copy(segment).usedBytes(), backup.copy(segment).usedBytes());
        assertTrue(backup.replica(segment).marks().isComplete());
      }
    }
  }
}
