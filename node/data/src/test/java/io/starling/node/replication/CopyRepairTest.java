package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.Reply.Bulk;
import io.starling.node.command.reply.Reply.Failure;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.ReplicaEvent.Damaged;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.storage.entry.Key;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopyRepairTest {
  private static final ReplicaSettings AUDITED = TestGroup.audited(Duration.ofSeconds(5));

  private final TestGroup group = new TestGroup(3, 1, AUDITED);
  private final TestNode primary = group.awaitPrimary(0);
  private final TestNode backup =
      group.nodes.stream().filter(node -> node != primary).findFirst().orElseThrow();

  @Test
  void aBackupThatMeetsDamageIsMadeEqualAgain() {
    write(primary, 50);
    backup.store(0).damage("key-7");
    assertEquals(Reply.OK, primary.call(0, "SET", "key-7", "changed"));
    awaitEqual();
    assertEquals("changed", valueAt(backup, "key-7"));
  }

  @Test
  void aBackupMarksItselfOnDiskBeforeItForgetsWhatIsDamaged() {
    write(primary, 50);
    backup.store(0).damage("key-7");
    backup.shard.foundDamaged(0, Key.of("key-7"));
    backup.shard.tick(group.now());
    assertTrue(backup.records.get(0).marks().suspect());
    assertEquals(50, backup.store(0).entryCount());
    awaitEqual();
    assertFalse(backup.records.get(0).marks().suspect());
    assertEquals("value-7", valueAt(backup, "key-7"));
  }

  @Test
  void aPrimaryGetsWhatIsDamagedBackFromOthersAndKeepsItsRole() {
    write(primary, 50);
    primary.store(0).damage("key-7");
    assertNull(primary.call(0, "GET", "key-7"));
    group.ticks(2);
    assertEquals("value-7", text(primary.call(0, "GET", "key-7")));
    assertFalse(primary.replica(0).state().damage().exists());
    assertFalse(primary.records.get(0).marks().suspect());
  }

  @Test
  void damageThatComesAgainIsToldAndMendedAgain() {
    write(primary, 50);
    for (int times = 1; times <= 4; times++) {
      primary.store(0).damage("key-7");
      assertNull(primary.call(0, "SET", "key-7", "value-" + times));
      group.ticks(2);
      assertEquals(Reply.OK, primary.call(0, "SET", "key-7", "value-" + times));
      long told = primary.events.stream().filter(event -> event instanceof Damaged).count();
      assertEquals(times, told);
    }
  }

  /** The record of one key reads as that of another one, which is sound. */
  @Test
  void aKeyThatWasDamagedIntoAnotherOneIsNotTakenForSound() {
    write(primary, 50);
    primary.store(0).lose("key-17");
    primary.shard.foundDamaged(0, Key.of("key-18"));
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    assertEquals("value-17", text(group.awaitPrimary(0).call(0, "GET", "key-17")));
    awaitEqual();
  }

  /** A disk turns out to be damaged when it is read as a whole: to replace a dead member. */
  @Test
  void whatIsDamagedComesBackAlthoughAnotherMemberIsDead() {
    write(primary, 50);
    group.nodes.stream()
        .filter(node -> node != primary && node != backup)
        .findFirst()
        .ifPresent(group::cutOff);
    group.ticks(300);
    primary.store(0).damage("key-7");
    assertNull(primary.call(0, "GET", "key-7"));
    group.ticks(2);
    assertEquals("value-7", text(primary.call(0, "GET", "key-7")));
  }

  @Test
  void whatIsDamagedTogetherComesBackTogether() {
    List<Key> leaf =
        IntStream.range(0, 100_000)
            .mapToObj(i -> Key.of("key-" + i))
            .filter(key -> ScanOrder.leafOf(key.placementHash()) == 7)
            .limit(20)
            .toList();
    leaf.forEach(key -> assertEquals(Reply.OK, primary.call(0, "SET", key.toString(), "value")));
    long epoch = primary.replica(0).configuration().epoch();
    leaf.forEach(key -> primary.store(0).damage(key.toString()));
    assertNull(primary.call(0, "GET", leaf.get(3).toString()));
    group.ticks(100);
    assertEquals("value", text(primary.call(0, "GET", leaf.get(3).toString())));
    assertFalse(primary.replica(0).state().damage().exists());
    assertEquals(epoch, primary.replica(0).configuration().epoch());
  }

  /** Who was away holds an older one. */
  @Test
  void anEntryThatIsNotTheOneThatWasLostIsNotTaken() {
    write(primary, 50);
    group.cutOff(backup);
    assertEquals(Reply.OK, primary.call(0, "SET", "key-7", "changed"));
    group.nodes.stream().filter(node -> node != primary).forEach(group::cutOff);
    primary.store(0).damage("key-7");
    assertNull(primary.call(0, "GET", "key-7"));
    Key key = Key.of("key-7");
    long epoch = primary.replica(0).configuration().epoch();
    EntryReply older = new EntryReply(0, epoch, key, backup.copy(0).get(key));
    primary.replica(0).repair().receive(backup.id, older);
    assertTrue(primary.replica(0).state().damage().exists());
  }

  /** Where it lay, as on a page that is damaged. */
  @Test
  void aPrimaryThatHasLostMoreThanItKnowsOfLeavesTheRole() {
    write(primary, 50);
    primary.store(0).damage("key-7");
    primary.store(0).lose("key-8");
    assertNull(primary.call(0, "GET", "key-7"));
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    assertEquals("value-8", text(group.awaitPrimary(0).call(0, "GET", "key-8")));
    awaitEqual();
  }

  @Test
  void aPrimaryThatFindsAKeyNobodyHasWrittenLeavesTheRole() {
    write(primary, 50);
    primary.store(0).lose("key-8");
    primary.shard.foundDamaged(0, Key.of("kez-8"));
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    assertEquals("value-8", text(group.awaitPrimary(0).call(0, "GET", "key-8")));
    awaitEqual();
  }

  @Test
  void aPrimaryThatGetsNothingBackLeavesTheRoleToAnotherMember() {
    write(primary, 50);
    primary.store(0).lose("key-7");
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    TestNode next = group.awaitPrimary(0);
    assertNotEquals(primary.id, next.id);
    assertEquals("value-7", text(next.call(0, "GET", "key-7")));
    awaitEqual();
    assertEquals("value-7", valueAt(primary, "key-7"));
  }

  /** A purge passes over what it cannot read, so that the others drop what the primary keeps. */
  @Test
  void aPrimaryToWhichNobodyIsEqualAnyMoreLeavesTheRoleAllTheSame() {
    write(primary, 50);
    assertNotNull(primary.call(0, "DEL", "key-7"));
    primary.store(0).damage("key-7");
    group.nodes.stream()
        .filter(node -> node != primary)
        .forEach(node -> node.copy(0).forget(Key.of("key-7")));
    assertEquals(2, primary.replica(0).leader().orElseThrow().compareCopies((node, found) -> {}));
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    awaitEqual();
    assertNull(primary.copy(0).get(Key.of("key-7")));
    assertEquals("value-8", valueAt(primary, "key-8"));
  }

  /** The disk has failed once, however many entries were on that page. */
  @Test
  void tellsOnceOfWhatIsRepairedTogether() {
    write(primary, 50);
    for (int repairs = 1; repairs <= 2; repairs++) {
      for (String key : List.of("key-7", "key-8", "key-9")) {
        backup.store(0).damage(key);
        backup.shard.foundDamaged(0, Key.of(key));
      }
      awaitEqual();
      assertEquals(
          repairs, backup.events.stream().filter(event -> event instanceof Damaged).count());
    }
  }

  @Test
  void aScanThatPassedOverDamageIsNotAnswered() {
    write(primary, 50);
    primary.store(0).damage("key-7");
    assertNull(primary.call(0, "segment.scan", "0", "COUNT", "100"));
    group.ticks(2);
    assertNotNull(primary.call(0, "segment.scan", "0", "COUNT", "100"));
  }

  @Test
  void aDamagedPrimaryDoesNotMakeOthersEqualToItsDamage() {
    write(primary, 50);
    group.cutOff(backup);
    group.ticks(300);
    assertEquals(Reply.OK, primary.call(0, "SET", "key-8", "changed"));
    primary.store(0).damage("key-7");
    group.reconnect(backup);
    awaitEqual();
    for (TestNode node : group.nodes) {
      assertEquals("value-7", valueAt(node, "key-7"));
      assertEquals("changed", valueAt(node, "key-8"));
    }
  }

  @Test
  void theOnlyMemberRefusesWhatIsDamagedAndServesTheRest() {
    TestGroup one = new TestGroup(1, 1);
    TestNode only = one.awaitPrimary(0);
    write(only, 50);
    only.store(0).damage("key-7");
    Failure refusal = assertInstanceOf(Failure.class, only.call(0, "GET", "key-7"));
    assertEquals(ErrorCode.ERR, refusal.code());
    one.ticks(100);
    assertEquals("value-8", text(only.call(0, "GET", "key-8")));
    assertInstanceOf(Failure.class, only.call(0, "GET", "key-7"));
    assertEquals(1, only.events.stream().filter(event -> event instanceof Damaged).count());
  }

  /** Or no other copy could ever be made equal to it. */
  @Test
  void theOnlyMemberGoesOnWithWhatItsDiskHasLeftIt() {
    TestGroup one = new TestGroup(1, 1, AUDITED);
    TestNode only = one.awaitPrimary(0);
    write(only, 50);
    only.store(0).lose("key-7");
    one.await("the loss was found", () -> hasFoundDamage(only));
    one.ticks(2);
    assertFalse(only.replica(0).state().damage().exists());
    assertEquals("value-8", text(only.call(0, "GET", "key-8")));
  }

  @Test
  void theOnlyMemberIsScannedAgainWhenItIsKnownWhatIsGone() {
    TestGroup one = new TestGroup(1, 1);
    TestNode only = one.awaitPrimary(0);
    write(only, 50);
    only.store(0).garble("key-7", "kez-7");
    assertInstanceOf(Failure.class, only.call(0, "segment.scan", "0", "COUNT", "100"));
    for (int times = 0; times < 5; times++) {
      one.ticks(3);
      assertInstanceOf(Reply.Array.class, only.call(0, "segment.scan", "0", "COUNT", "100"));
    }
    assertEquals(1, only.events.stream().filter(event -> event instanceof Damaged).count());
  }

  @Test
  void aBatchThatWouldReplaceWhatIsDamagedChangesNothing() {
    TestGroup one = new TestGroup(1, 1);
    TestNode only = one.awaitPrimary(0);
    write(only, 3);
    only.store(0).damage("key-1");
    assertInstanceOf(Failure.class, only.call(0, "MSET", "key-0", "a", "key-1", "b"));
    assertEquals("value-0", text(only.call(0, "GET", "key-0")));
  }

  @Test
  void aFailedStoreIsReplacedAndOnlyThatOne() {
    write(primary, 50);
    backup.store(0).fail();
    assertEquals(Reply.OK, primary.call(0, "SET", "key-7", "changed"));
    awaitEqual();
    assertEquals("changed", valueAt(backup, "key-7"));
  }

  @Test
  void aFailedStoreIsReplacedAsSoonAsTheDiskHasRoom() {
    write(primary, 50);
    backup.roomToDropCopies = false;
    backup.roomForCopies = false;
    backup.store(0).fail();
    assertEquals(Reply.OK, primary.call(0, "SET", "key-7", "changed"));
    group.ticks(200);
    assertEquals(CopyMarks.LOST, backup.records.get(0).marks());
    backup.roomToDropCopies = true;
    group.ticks(200);
    assertNull(backup.replica(0).copy());
    backup.roomForCopies = true;
    awaitEqual();
    assertEquals("changed", valueAt(backup, "key-7"));
  }

  @Test
  void whatMayBeInTheJournalOfAFailedStoreIsUnknown() {
    TestGroup one = new TestGroup(1, 1);
    TestNode only = one.awaitPrimary(0);
    only.store(0).fail();
    Failure failure = assertInstanceOf(Failure.class, only.call(0, "SET", "key", "value"));
    assertEquals(ErrorCode.UNKNOWN, failure.code());
  }

  @Test
  void damageIsFoundBeforeAWriteOfItsKeyIsQueued() {
    write(primary, 3);
    group.nodes.stream().filter(node -> node != primary).forEach(group::cutOff);
    assertNull(primary.call(0, "MSET", "key-0", "a", "key-1", "b"));
    primary.store(0).damage("key-1");
    assertNull(primary.call(0, "SET", "key-1", "x"));
    assertTrue(primary.replica(0).state().damage().exists());
  }

  @Test
  void aPrimaryWhoseStoreFailedIsReplacedByAnotherMember() {
    write(primary, 50);
    primary.store(0).fail();
    primary.call(0, "GET", "key-7");
    group.await("another primary", () -> group.awaitPrimary(0) != primary);
    assertEquals("value-7", text(group.awaitPrimary(0).call(0, "GET", "key-7")));
    awaitEqual();
  }

  @Test
  void theScrubFindsWhatIsDamagedAndWhatIsLostBeforeAnybodyAsksForIt() {
    write(primary, 50);
    backup.store(0).damage("key-7");
    primary.store(0).lose("key-9");
    group.await(
        "both were found",
        () -> List.of(primary, backup).stream().allMatch(CopyRepairTest::hasFoundDamage));
    awaitEqual();
    for (TestNode node : group.nodes) {
      assertEquals("value-7", valueAt(node, "key-7"));
      assertEquals("value-9", valueAt(node, "key-9"));
    }
  }

  @Test
  void copiesThatAreThoughtEqualAreComparedAgainNowAndThen() {
    write(primary, 50);
    backup.copy(0).forget(Key.of("key-7"));
    assertNotEquals(primary.copy(0).root(), backup.copy(0).root());
    awaitEqual();
    assertEquals("value-7", valueAt(backup, "key-7"));
  }

  private static boolean hasFoundDamage(TestNode node) {
    return node.events.stream().anyMatch(event -> event instanceof Damaged);
  }

  private static void write(TestNode node, int count) {
    for (int i = 0; i < count; i++) {
      assertEquals(Reply.OK, node.call(0, "SET", "key-" + i, "value-" + i));
    }
  }

  private void awaitEqual() {
    group.await(
        "all copies are sound and equal",
        () -> {
          TestNode serving = group.awaitPrimary(0);
          return group.nodes.stream()
              .allMatch(node ->
                  !node.replica(0).marks().suspect()
                      && !node.replica(0).state().damage().exists()
                      && node.copy(0).root() == serving.copy(0).root());
        });
  }

  private static String valueAt(TestNode node, String key) {
    return new String(node.copy(0).get(Key.of(key)).value(), StandardCharsets.UTF_8);
  }

  private static String text(Reply reply) {
    return new String(assertInstanceOf(Bulk.class, reply).bytes(), StandardCharsets.UTF_8);
  }
}
