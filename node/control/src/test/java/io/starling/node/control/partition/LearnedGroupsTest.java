package io.starling.node.control.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.starling.node.control.partition.GroupRoom.NodeMemory;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnedGroupsTest extends PartitionerFixture {
  /** In a transaction, N stands for a number and U for a UUID. */
  private Supplier<String> anyOf(String transactions) {
    List<String> all = List.of(transactions.split(" \\+ "));
    return () ->
        all.get(random.nextInt(all.size()))
            .replace("N", Integer.toString(random.nextInt(1_000)))
            .replace("U", new UUID(random.nextLong(), random.nextLong()).toString());
  }

  private static FoundKeys bytes(long count) {
    return FoundKeys.newBuilder().setUsualBytes(count).build();
  }

  private void finishTasks() {
    while (!LayoutTask.all(layout).isEmpty()) {
      LayoutTask task = LayoutTask.all(layout).getFirst();
      layout = task.advance(task.next().endSlot(), nowMillis).next();
    }
  }

  private List<Integer> homes() {
    return layout.state().getGroupsList().stream().map(KeyGroup::getHome).distinct().toList();
  }

  @ParameterizedTest
  @CsvSource({
    "app:logins app:session:N, app:logins app:session:",
    "app:v1:top10 app:v1:user:N:score, app:v1:top10 app:v1:user:",
    "bull:q2024:id bull:q2024:N + bull:q2024:id bull:q2024:N:lock bull:q2024:wait, bull:q2024:",
    "rq:queues rq:job:U rq:queue:a + rq:job:U rq:wip:a + rq:job:U rq:queue:a, rq:",
    "queues queue:default, queue:default queues",
    "unacked unacked_index, unacked",
    "count U, ''",
    "{a}:x {b}:x, ''"
  })
  void groupsThePrefixesOfCrossingTransactionsInOneHome(String transactions, String prefixes) {
    pass(60, anyOf(transactions));
    assertEquals(prefixes, String.join(" ", groups()));
    assertEquals(prefixes.isEmpty() ? 0 : 1, homes().size());
  }

  @Test
  void leavesOutOtherKeysOfTheCommonPrefixAndThoseOfRareTransactions() {
    sizesByPrefix.put("app:", bytes(20 << 20));
    pass(
        60,
        () ->
            random.nextInt(100) == 0
                ? "app:hits app:page:1"
                : "app:hits app:log app:user:" + random.nextInt());
    assertEquals(List.of("app:hits", "app:log", "app:user:"), groups());
  }

  @Test
  void aFurtherPrefixJoinsTheHome() {
    pass(20, anyOf("app:logins app:session:N"));
    finishTasks();
    pass(20, anyOf("app:logins app:audit:N"));
    assertEquals(List.of("app:audit:", "app:logins", "app:session:"), groups());
    assertEquals(1, homes().size());
  }

  @Test
  void aFurtherPrefixStaysOutOfAHomeThatItWouldOverfill() {
    pass(20, anyOf("app:logins app:session:N"));
    finishTasks();
    sizesByPrefix.put("app:session:", bytes(900 << 20));
    sizesByPrefix.put("app:audit:", bytes(50 << 20));
    pass(20, anyOf("app:logins app:audit:N"));
    assertEquals(List.of("app:logins", "app:session:"), groups());
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "600, 2"})
  void theSmallerSideOfADividedQueueJoinsTheLargerIfItFits(int mebibytes, int homeCount) {
    for (int home = 1; home <= 2; home++) {
      ByteString prefix = ByteString.copyFromUtf8(home == 1 ? "app:session:" : "app:logins");
      layout =
          new LayoutOrders(layout, nowMillis, "").addGroups(List.of(prefix), home, true).next();
    }
    sizesByPrefix.put("app:session:", bytes(mebibytes << 20));
    for (int minute = 0; minute < 8; minute++) {
      finishTasks();
      pass(60, anyOf("app:logins app:session:N"));
    }
    assertEquals(List.of("app:logins", "app:session:"), groups());
    assertEquals(homeCount, homes().size());
    assertEquals(1, homes().getLast());
  }

  @ParameterizedTest
  @CsvSource({"50, 1, true", "99, 1, false", "99, 0, true"})
  void aSpareNeedsRoomOnMembersThatLackTheSource(int usedMebibytes, int member, boolean usable) {
    GroupRoom room =
        new GroupRoom(List.of(new NodeMemory(nodeOf(member), usedMebibytes << 20, 100 << 20, 0.5)));
    assertEquals(usable, room.fitsSplit(List.of(nodeOf(0)), List.of(nodeOf(member)), 1 << 20));
  }

  @Test
  void aShorterPrefixReplacesLongerOnes() {
    pass(20, anyOf("bull:a:wait bull:a:active"));
    for (int round = 0; round < 4; round++) {
      finishTasks();
      pass(20, anyOf("bull:a:wait bull:a:N"));
    }
    assertEquals(List.of("bull:a:"), groups());
  }

  @ParameterizedTest
  @CsvSource({"50, 50, 1, 3", "50, 87, 1, 2", "50, 50, 8, -1", "90, 90, 1, -1"})
  void choosesAHomeWithRoomToSpare(
      int usedMebibytes, int usedByLast, int quarterMebibytes, int home) {
    memory =
        node ->
            new NodeMemory(
                nodeOf(node), (node == 3 ? usedByLast : usedMebibytes) << 20, 100 << 20, 0.25);
    sizes = bytes(quarterMebibytes << 20);
    pass(60, this::job);
    assertEquals(home < 0 ? List.of() : List.of(home), homes());
  }

  @Test
  void needsNoRoomOnNodesThatHoldEverySegment() {
    memory = node -> new NodeMemory(nodeOf(node), 100 << 20, 100 << 20, 1);
    pass(60, this::job);
    assertEquals(List.of("app:mail:"), groups());
  }

  @ParameterizedTest
  @CsvSource({"80, 40, 30, true", "70, 40, 30, false", "80, 40, 4, false", "99, 99, 30, false"})
  void removesTheLargestGroupOfACrowdedHomeIfThatHelps(
      int usedByHome, int usedByOthers, int mebibytes, boolean removed) {
    pass(20, anyOf("app:logins app:session:N"));
    finishTasks();
    memory =
        node ->
            new NodeMemory(
                nodeOf(node), (node == 3 ? usedByHome : usedByOthers) << 20, 100 << 20, 0.25);
    primaries = List.of(new SplitRule.Measured(3, 50 << 20, 0, 0, 0));
    sizesByPrefix.put("app:session:", bytes(mebibytes << 20));
    commandKey = () -> "app:logins";
    pass(6, () -> "");
    finishTasks();
    assertEquals(removed ? List.of("app:logins") : List.of("app:logins", "app:session:"), groups());
  }

  @Test
  void aGroupThatMeetsAnOversizedSlotIsTriedAgainEverMoreRarely() {
    List<Integer> minutes = new ArrayList<>();
    for (int minute = 0; minute < 45; minute++) {
      pass(60, this::job);
      if (!groups().isEmpty()) {
        minutes.add(minute);
        layout = LayoutTask.all(layout).getFirst().avoid(0, nowMillis).next();
        finishTasks();
      }
    }
    assertEquals(List.of(0, 6, 17, 38), minutes);
  }

  @Test
  void resumesARemovalThatWasGivenUp() {
    pass(20, this::job);
    finishTasks();
    primaries = List.of(segment(3, 0.1));
    layout =
        new LayoutOrders(layout, nowMillis, "")
            .removeGroup(ByteString.copyFromUtf8("app:mail:"), false)
            .next();
    layout =
        LayoutTask.all(layout).getFirst().giveUp(new LayoutOrders(layout, nowMillis, "")).next();
    pass(590, () -> "");
    assertEquals(List.of(), LayoutTask.all(layout));
    pass(20, () -> "");
    assertEquals(1, LayoutTask.all(layout).size());
  }

  @Test
  void groupsAQueueThatKeepsCrossingSegments() {
    pass(5, this::job);
    assertEquals(List.of(), groups());
    pass(5, this::job);
    assertEquals(List.of("app:mail:"), groups());
  }

  @Test
  void neverGroupsRandomPairs() {
    pass(600, () -> "user:" + random.nextInt(20) + " user:" + random.nextInt(20));
    assertEquals(List.of(), groups());
  }

  @Test
  void groupsAQueueWithoutTheRandomPairsBesideIt() {
    pass(
        60,
        () ->
            random.nextInt(5) > 0
                ? job()
                : "app:user:" + random.nextInt() + " app:order:" + random.nextInt());
    assertEquals(List.of("app:mail:"), groups());
  }

  @Test
  void groupsNoPrefixWithAnImmovableSlot() {
    sizes = FoundKeys.newBuilder().setOversized(true).setImmovable(true).build();
    pass(60, this::job);
    assertEquals(List.of(), groups());
  }

  @ParameterizedTest
  @CsvSource({
    "1000000, 2000, 1, true",
    "1000000, 1, 1, false",
    "5, 2000, 1, true",
    "1000000, 1, 1000, true",
    "5, 1, 1000, false"
  })
  void removesALearnedGroupThatIsTooLargeOrTooBusyWithoutABusyKey(
      int keysInUse, long mebibytes, int weight, boolean removed) {
    partitioner =
        new Partitioner(
            new PartitionSettings(true, false, 0.5, 1L << 30, Duration.ofMinutes(10)),
            new FakeNode());
    pass(10, this::job);
    Layout.Builder formed = layout.state().toBuilder();
    formed.getGroupsBuilder(0).setEndSlot(HashSlot.COUNT);
    layout = new SegmentLayout(formed.build());
    commandKey = () -> "app:mail:" + random.nextInt(keysInUse);
    commandWeight = weight;
    primaries = List.of(new SplitRule.Measured(formed.getGroups(0).getHome(), 2L << 30, 0, 0, 0));
    sizes = FoundKeys.newBuilder().setUsualBytes(mebibytes << 20).build();
    pass(60, () -> "");
    assertEquals(removed, layout.state().getGroups(0).getRemoving());
  }

  @Test
  void groupsNoPrefixThatIsTooLarge() {
    sizes = FoundKeys.newBuilder().setUsualBytes(300 << 20).build();
    pass(60, this::job);
    assertEquals(List.of(), groups());
    assertEquals(1, rejections.size());
    assertTrue(rejections.getFirst().contains("split-size"));
  }

  @Test
  void groupsNoPrefixThatIsTooBusy() {
    commandKey = () -> "app:mail:" + random.nextInt();
    commandWeight = 100;
    pass(60, this::job);
    assertEquals(List.of(), groups());
    assertTrue(rejections.getFirst().contains("split-load"));
  }
}
