package io.starling.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SegmentObstaclesTest {
  private static final NodeId SELF = new NodeId(0, 1);
  private static final NodeId PEER = new NodeId(0, 2);
  private static final NodeId THIRD = new NodeId(0, 3);
  private static final List<NodeId> ALL = List.of(SELF, PEER, THIRD);
  private static final int SEGMENTS = 64;
  private static final long STEP_NANOS = 250_000_000;
  private static final String UNSERVED =
      "1 segments have no serving primary reachable from this node: ";
  private static final String UNVERIFIED =
      "1 local replicas are not yet in sync with their primaries: ";

  private enum State {
    SERVING,
    UNLEASED,
    SEALED,
    OPENING,
    BACKUP,
    UNVERIFIED
  }

  private long nanos;
  private final SegmentObstacles obstacles = new SegmentObstacles(SELF, () -> nanos);
  private final List<SegmentSnapshot> segments = new ArrayList<>();
  private final TreeSet<NodeId> present = new TreeSet<>(ALL);

  SegmentObstaclesTest() {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      segments.add(snapshot(segment, 1, State.SERVING));
    }
  }

  private static SegmentSnapshot snapshot(int segment, long epoch, State state) {
    boolean leads = state != State.BACKUP && state != State.UNVERIFIED;
    return new SegmentSnapshot(
        new Configuration(segment, epoch, leads ? SELF : PEER, ALL),
        /* member= */ true,
        /* needed= */ true,
        /* verified= */ state != State.UNVERIFIED && state != State.OPENING,
        /* open= */ leads && state != State.OPENING,
        /* serving= */ state == State.SERVING,
        /* wedged= */ false,
        /* lost= */ false,
        0,
        0,
        0,
        List.of(),
        List.of(),
        state == State.SEALED
            ? new MoveProgress(new Placement<>(PEER, ALL), MoveProgress.Stage.SEALED, List.of())
            : null);
  }

  private void set(int segment, long epoch, State state) {
    segments.set(segment, snapshot(segment, epoch, state));
  }

  /** The obstacles a quarter of a second later. */
  private List<String> step() {
    nanos += STEP_NANOS;
    return obstacles.of(
        segments,
        each ->
            each.configuration().primary().equals(SELF)
                ? each.serving()
                : present.contains(each.configuration().primary()),
        present);
  }

  private void staysReady(int steps) {
    for (int i = 0; i < steps; i++) {
      assertEquals(List.of(), step());
    }
  }

  private void becomeReady() {
    staysReady(1);
    obstacles.markReady();
  }

  @Test
  void staysReadyForMinutesInWhichSomeSegmentIsAlwaysBeingHandedOver() {
    becomeReady();
    for (long epoch = 1; epoch < 7; epoch += 2) {
      for (int segment = 0; segment < SEGMENTS; segment++) {
        set(segment, epoch, State.SEALED);
        staysReady(2);
        set(segment, epoch + 1, State.UNVERIFIED);
        staysReady(3);
        set(segment, epoch + 1, State.BACKUP);
      }
      for (int segment = 0; segment < SEGMENTS; segment++) {
        set(segment, epoch + 2, State.OPENING);
        staysReady(2);
        set(segment, epoch + 2, State.SERVING);
      }
    }
  }

  @Test
  void excusesNothingBeforeTheNodeHasBeenReady() {
    staysReady(1);
    set(3, 2, State.UNVERIFIED);
    assertEquals(List.of(UNVERIFIED + 3), step());
  }

  @Test
  void reportsACopyThatStaysUnverifiedForTwoSeconds() {
    becomeReady();
    set(3, 2, State.UNVERIFIED);
    staysReady(8);
    assertEquals(List.of(UNVERIFIED + 3), step());
    set(3, 2, State.BACKUP);
    staysReady(1);
  }

  @Test
  void givesTheNewSegmentOfASplitTheSameTwoSeconds() {
    becomeReady();
    segments.add(snapshot(SEGMENTS, 3, State.UNVERIFIED));
    staysReady(8);
    assertEquals(List.of(UNVERIFIED + SEGMENTS), step());
  }

  @Test
  void reportsASealThatLastsAtTheFirstProbe() {
    becomeReady();
    set(3, 1, State.SEALED);
    for (int i = 0; i < 8; i++) {
      nanos += STEP_NANOS;
      obstacles.observe(segments);
    }
    assertEquals(List.of(UNSERVED + 3), step());
  }

  @Test
  void reportsSegmentsThatTakeTurnsInLosingTheirLease() {
    becomeReady();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      set(segment, 1, State.UNLEASED);
      assertEquals(List.of(UNSERVED + segment), step());
      set(segment, 1, State.SERVING);
    }
  }

  @Test
  void reportsSegmentsThatTakeTurnsInChangingTheirEpochAgainAndAgain() {
    becomeReady();
    for (int turn = 0; turn < 200; turn++) {
      int segment = turn % 2;
      set(segment, 2 + turn, State.UNVERIFIED);
      List<String> found = step();
      if (turn >= 20) {
        assertEquals(List.of(UNVERIFIED + segment), found);
      }
      set(segment, 2 + turn, State.BACKUP);
    }
    staysReady(80);
    set(0, 500, State.UNVERIFIED);
    staysReady(4);
  }

  @Test
  void reportsAnAbsentPrimaryOrMajorityAtOnceAlsoInAHandover() {
    becomeReady();
    set(3, 2, State.UNVERIFIED);
    present.remove(PEER);
    assertEquals(List.of(UNSERVED + 3), step());
    set(3, 3, State.OPENING);
    staysReady(1);
    present.remove(THIRD);
    assertEquals(UNSERVED + 3, step().getFirst());
  }
}
