package io.starling.node.control.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Site;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementReconcilerTest {
  private static final long SECOND = 1_000_000_000;
  private static final int SEGMENTS = 16;
  private static final Duration EVACUATION = Duration.ofSeconds(10);
  private static final int REPLICAS = 3;

  private final KnownConfigurations configurations = new KnownConfigurations(SEGMENTS, () -> 0);
  private final List<Member> members = new ArrayList<>();
  private final TreeMap<NodeId, NodeLifecycle> leaves = new TreeMap<>();
  private final TreeMap<NodeId, Duration> restarts = new TreeMap<>();
  private final TreeMap<NodeId, Site> sites = new TreeMap<>();
  private SortedMap<Integer, Placement<NodeId>> aim = new TreeMap<>();
  private final PlacementReconciler reconciler =
      new PlacementReconciler(
          id(1),
          REPLICAS,
          Duration.ofSeconds(60),
          EVACUATION,
          configurations,
          () -> members,
          node -> leaves.getOrDefault(node, NodeLifecycle.STAYS),
          node -> restarts.getOrDefault(node, Duration.ZERO),
          () -> sites);

  private static NodeId id(int number) {
    return new NodeId(number, number * 0x9e3779b97f4a7c15L);
  }

  private void join(int number, String zone) {
    members.add(
        new Member(id(number), 1, new PeerAddress("localhost", 7946), 6379, 7379, 9379, zone));
    sites.put(id(number), new Site(zone, 1, true));
  }

  private void die(int number) {
    members.removeIf(member -> member.nodeId().equals(id(number)));
  }

  private void allOn(int... numbers) {
    List<NodeId> group =
        IntStream.of(numbers).mapToObj(PlacementReconcilerTest::id).sorted().toList();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      configurations.learned(new Configuration(segment, 1, group.get(0), group));
    }
  }

  private void run(long seconds) {
    aim = reconciler.run(seconds * SECOND);
  }

  @Test
  void aZoneThatIsLostIsReplacedFromTheOthersFirstWithOneCopyInEach() {
    join(1, "north");
    join(2, "north");
    join(3, "south");
    join(4, "south");
    join(5, "east");
    join(6, "west");
    allOn(1, 3, 5);
    run(0);
    die(5);
    run(1);
    run(30);
    assertTrue(aim.values().stream().allMatch(p -> p.members().contains(id(5))));
    run(61);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(3), id(6)), p.members()));
    assertEquals(60, reconciler.away().get(id(5)).toSeconds());
  }

  @Test
  void aDrainDividesItsRolesBySizeAndKeepsEachChoice() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    sites.put(id(4), new Site("zone", 2, true));
    for (int segment = 0; segment < SEGMENTS; segment++) {
      NodeId primary = id(segment % 2 == 0 ? 1 : 2);
      configurations.learned(new Configuration(segment, 1, primary, List.of(id(1), id(2), id(3))));
    }
    run(0);
    reconciler.leave(NodeLifecycle.DRAINS);
    run(2);
    SortedMap<Integer, Placement<NodeId>> planned = aim;
    assertEquals(List.of(8L + 2, 2L, 4L), rolesOf(2, 3, 4));

    for (int segment = SEGMENTS - 1; segment >= 0; segment--) {
      Placement<NodeId> to = planned.get(segment);
      configurations.learned(new Configuration(segment, 2, to.primary(), to.members()));
      run(3);
      assertEquals(planned, aim);
    }
  }

  @Test
  void aDrainLeavesOutASuccessorOnlyWhileItIsAway() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    reconciler.leave(NodeLifecycle.DRAINS);
    run(2);
    die(3);
    run(3);
    assertEquals(List.of(8L, 0L, 8L), rolesOf(2, 3, 4));
    join(3, "zone");
    run(4);
    run(6);
    assertEquals(List.of(5L, 5L, 6L), rolesOf(2, 3, 4).stream().sorted().toList());
  }

  @Test
  void aYieldingNodeGetsACopyOnlyIfThatAddsAZone() {
    join(1, "north");
    join(2, "south");
    join(3, "east");
    join(4, "north");
    join(5, "east");
    leaves.put(id(5), NodeLifecycle.YIELDS);
    allOn(1, 2, 3);
    run(0);
    die(3);
    run(1);
    run(62);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(5)), p.members()));
    join(6, "east");
    run(63);
    run(65);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(6)), p.members()));
  }

  @Test
  void anEvacuationWaitsUntilTheCopiesOfAnAbsentNodeAreReplaced() {
    IntStream.rangeClosed(1, 5).forEach(number -> join(number, "zone"));
    leaves.put(id(2), NodeLifecycle.AILS);
    allOn(1, 2, 3);
    run(0);
    run(2);
    aim.values().forEach(p -> assertTrue(!p.members().contains(id(2))));
    die(3);
    run(3);
    run(64);
    aim.values().forEach(p -> assertTrue(p.members().contains(id(2))));
    aim.forEach((segment, p) ->
        configurations.learned(new Configuration(segment, 2, p.primary(), p.members())));
    run(65);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(4), id(5)), p.members()));
  }

  @Test
  void aFailingDiskDoesNotWaitForARepairThatNeverEnds() {
    IntStream.rangeClosed(1, 5).forEach(number -> join(number, "zone"));
    leaves.put(id(2), NodeLifecycle.AILS);
    reconciler.guard().failingDisks(new TreeSet<>(List.of(id(2))));
    allOn(1, 2, 3);
    die(3);
    run(0);
    run(659);
    aim.values().forEach(p -> assertTrue(p.members().contains(id(2))));
    run(660);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(4), id(5)), p.members()));
  }

  @Test
  void aDrainDoesNotLetADegradedNodeCostItsZone() {
    join(1, "north");
    join(2, "south");
    join(3, "east");
    join(4, "north");
    join(5, "east");
    leaves.put(id(2), NodeLifecycle.AILS);
    leaves.put(id(3), NodeLifecycle.DRAINS);
    allOn(1, 2, 3);
    run(0);
    run(2);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(5)), p.members()));
  }

  @Test
  void aDegradedNodeKeepsItsZoneAlsoWhenNoOtherMemberMayLead() {
    join(1, "north");
    join(2, "south");
    join(3, "east");
    join(4, "east");
    leaves.put(id(2), NodeLifecycle.YIELDS);
    leaves.put(id(3), NodeLifecycle.YIELDS);
    allOn(1, 2, 3);
    run(0);
    reconciler.leave(NodeLifecycle.AILS);
    run(2);
    run(30);
    assertEquals(
        List.of(), aim.values().stream().filter(p -> !p.members().contains(id(1))).toList());
  }

  private List<Long> rolesOf(int... numbers) {
    return IntStream.of(numbers)
        .mapToObj(n -> aim.values().stream().filter(to -> to.primary().equals(id(n))).count())
        .toList();
  }

  private List<Integer> missingAt(long seconds) {
    run(seconds);
    return reconciler.missingCopies(REPLICAS, seconds * SECOND).orElseThrow();
  }

  @Test
  void aNewNodeOfAFullyReplicatedClusterMissesNothing() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    run(0);
    assertEquals(Optional.empty(), reconciler.missingCopies(REPLICAS, 0));
    allOn(2, 3, 4);
    assertEquals(List.of(), missingAt(0));
  }

  @Test
  void duringTheGracePeriodANewNodeMissesExactlyWhatItIsAssignedAfterwards() {
    IntStream.of(1, 2, 3, 5).forEach(number -> join(number, "zone"));
    allOn(2, 3, 4);
    run(0);
    List<Integer> missing = missingAt(1);
    assertTrue(!missing.isEmpty() && missing.size() < SEGMENTS, missing::toString);

    run(61);
    aim.forEach(
        (segment, to) -> assertEquals(to.members().contains(id(1)), missing.contains(segment)));
    reconciler.leave(NodeLifecycle.STOPS);
    assertEquals(missing, missingAt(62));
    join(4, "zone");
    assertEquals(List.of(), missingAt(63));
  }

  @Test
  void aHigherReplicaCountOfTheNewNodeAloneIsNotAwaited() {
    IntStream.rangeClosed(1, 3).forEach(number -> join(number, "zone"));
    allOn(2);
    run(0);
    assertEquals(Optional.of(List.of()), reconciler.missingCopies(1, SECOND));
  }

  @Test
  void aSecondNodeMissesNothingUntilAThirdJoins() {
    join(1, "zone");
    join(2, "zone");
    allOn(2);
    run(0);
    assertEquals(List.of(), missingAt(1));
    join(3, "zone");
    assertEquals(SEGMENTS, missingAt(2).size());
  }

  private long ledHere() {
    return aim.values().stream().filter(placement -> placement.primary().equals(id(1))).count();
  }

  /** Those who take them grow into it. */
  @Test
  void aNodeThatAilsGivesItsRolesAwayStepByStep() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    run(1);
    assertEquals(SEGMENTS, ledHere());
    reconciler.leave(NodeLifecycle.AILS);
    run(6);
    assertEquals(SEGMENTS / 2.0, (double) ledHere(), 1);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(3)), p.members()));
    run(11);
    assertEquals(0, ledHere());
    reconciler.leave(NodeLifecycle.STAYS);
    run(12);
    assertEquals(SEGMENTS, ledHere(), "nothing was carried out, and it is well again");
  }

  @Test
  void aNodeThatIsToStopGivesAllAwayAtOnce() {
    IntStream.rangeClosed(1, 3).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    run(1);
    assertEquals(SEGMENTS, ledHere());
    reconciler.leave(NodeLifecycle.STOPS);
    run(2);
    assertEquals(0, ledHere());
  }

  @Test
  void aMemberKeepsItsCopiesForTheRestartThatItAnnounced() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    restarts.put(id(3), Duration.ofSeconds(100));
    die(3);
    run(1);
    run(160);
    assertEquals(160, reconciler.graceOf(id(3)).toSeconds());
    aim.values().forEach(p -> assertTrue(p.members().contains(id(3))));
    run(161);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(4)), p.members()));
  }

  @Test
  void anOperatorNeedNotWait() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    die(3);
    run(1);
    reconciler.forget(id(3), 2 * SECOND);
    run(2);
    aim.values().forEach(p -> assertEquals(List.of(id(1), id(2), id(4)), p.members()));
    join(3, "zone");
    run(3);
    run(5);
    aim.values().forEach(p -> assertTrue(p.members().contains(id(3))));
    assertTrue(reconciler.away().isEmpty());
  }

  private void refused(int segment, int by, long second) {
    MoveView move =
        new MoveView(
            configurations.of(segment),
            new MigrationRequest(aim.get(segment), MoveKind.FILL, 1),
            List.of(id(by)),
            /* granted= */ false,
            5,
            "");
    reconciler.happened(new MoveEvent.Refused(move, id(by), "no room"), second * SECOND);
  }

  private long at(int number) {
    return aim.values().stream().filter(p -> p.members().contains(id(number))).count();
  }

  @Test
  void whoRefusesACopyIsPassedOverForItAndAskedAgainLater() {
    IntStream.rangeClosed(1, 5).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    die(3);
    run(1);
    run(62);
    long before = at(4);
    int segment =
        aim.entrySet().stream()
            .filter(each -> each.getValue().members().contains(id(4)))
            .findFirst()
            .orElseThrow()
            .getKey();
    refused(segment, 4, 62);
    run(63);
    assertEquals(List.of(id(1), id(2), id(5)), aim.get(segment).members());
    assertEquals(before - 1, at(4), "the others stay on their way");
    run(123);
    assertEquals(before, at(4));
    refused(segment, 4, 124);
    run(242);
    assertEquals(before - 1, at(4));
  }

  @Test
  void whoRefusesIsAskedAllTheSameIfThereIsNoOther() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    die(3);
    run(1);
    run(62);
    refused(0, 4, 62);
    run(63);
    assertEquals(SEGMENTS, at(4));
  }

  @Test
  void onlyByForceASegmentGetsFewerMembers() {
    IntStream.rangeClosed(1, 3).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    leaves.put(id(3), NodeLifecycle.DRAINS);
    run(2);
    aim.values().forEach(p -> assertEquals(3, p.members().size()));
    leaves.put(id(3), NodeLifecycle.EVACUATES);
    run(3);
    aim.values().forEach(p -> assertEquals(1, p.members().size()));
    aim.values().forEach(p -> assertTrue(!p.members().contains(id(3))));
    leaves.put(id(2), NodeLifecycle.EVACUATES);
    leaves.put(id(1), NodeLifecycle.EVACUATES);
    reconciler.leave(NodeLifecycle.EVACUATES);
    run(4);
    assertTrue(aim.isEmpty());
  }

  @Test
  void aNodeThatRestartsIsNoReasonToGoOnWithFewerMembers() {
    IntStream.rangeClosed(1, 4).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    configurations.learned(new Configuration(0, 2, id(1), List.of(id(1), id(2), id(4))));
    run(0);
    run(2);
    leaves.put(id(4), NodeLifecycle.STOPS);
    leaves.put(id(3), NodeLifecycle.EVACUATES);
    for (int second = 3; second < 62; second++) {
      run(second);
      aim.values().forEach(p -> assertEquals(3, p.members().size()));
    }
    run(63);
    assertEquals(1, aim.get(1).members().size());
  }

  /** Seed 629856: the order had been taken back, and the only copy that was left was damaged. */
  @Test
  void whatANodeSaidBeforeItWasAwayIsNoReasonToGoOnWithFewerMembers() {
    IntStream.rangeClosed(1, 3).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    die(3);
    leaves.put(id(3), NodeLifecycle.EVACUATES);
    run(10);
    assertEquals(3, aim.get(0).members().size());

    join(3, "zone");
    run(11);
    run(13);
    assertEquals(3, aim.get(0).members().size());

    run(14);
    assertEquals(1, aim.get(0).members().size(), "it still says so");
  }

  private List<NodeId> membersWhenStopping(int nodes, int... stopping) {
    IntStream.rangeClosed(1, nodes).forEach(number -> join(number, "zone"));
    allOn(1, 2, 3);
    run(0);
    IntStream.of(stopping).forEach(number -> leaves.put(id(number), NodeLifecycle.STOPS));
    run(2);
    return aim.get(0).members();
  }

  @Test
  void aSingleNodeThatStopsKeepsItsCopies() {
    assertEquals(List.of(id(1), id(2), id(3)), membersWhenStopping(5, 3));
  }

  @Test
  void ofTwoMembersThatStopTogetherOneIsReplaced() {
    assertEquals(Set.of(id(1), id(3), id(4)), Set.copyOf(membersWhenStopping(4, 2, 3)));
  }

  @Test
  void nothingIsCopiedIfTooFewNodesStayForAMajority() {
    assertEquals(List.of(id(1), id(2), id(3)), membersWhenStopping(4, 2, 3, 4));
  }

  @Test
  void aNodeThatStopsWhileAnotherMemberIsAwayIsReplaced() {
    membersWhenStopping(4, 3);
    die(2);
    run(3);
    assertEquals(Set.of(id(1), id(2), id(4)), Set.copyOf(aim.get(0).members()));
  }

  @Test
  void aStopDoesNotWaitForANodeThatTakesNoCopies() {
    membersWhenStopping(4, 2, 3);
    Supplier<Long> waiting =
        () ->
            StopQuorum.of(members, reconciler::leaveOf).waitingAt(id(2), configurations.members());
    assertEquals(SEGMENTS, waiting.get());
    leaves.put(id(4), NodeLifecycle.DRAINS);
    assertEquals(0, waiting.get());
  }
}
