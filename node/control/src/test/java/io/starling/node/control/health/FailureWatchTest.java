package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Waits;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailureWatchTest {
  private static final NodeHealth SOUND = disk(5);
  private static final NodeHealth SLOW = disk(250);
  private static final NodeHealth DYING = disk(3_000);

  private final Neighbours others = new Neighbours(2);
  private final NodeId second = others.node(0);

  private static NodeHealth disk(double latencyMillis) {
    return new NodeHealth(Waits.NONE, 0, 0.3, 0, latencyMillis, 0, 0.4, 5, 0);
  }

  private Optional<NodeId> pass(int seconds, NodeHealth health) {
    return others.pass(seconds, health);
  }

  private float risk() {
    return others.watch().own().risk();
  }

  @Test
  void isEmptiedWhenItsDiskGetsSlowAndStaysSo() {
    assertEquals(Optional.empty(), pass(60, SOUND));
    assertEquals(Optional.empty(), pass(35, DYING), "that may pass, or be the same everywhere");
    assertEquals(Optional.of(Neighbours.SELF), pass(10, DYING));
    assertTrue(others.watch().signs().contains("disk latency"), others.watch().signs());
    others.says(Neighbours.SELF, NodeLifecycle.AILS);
    assertEquals(Optional.of(Neighbours.SELF), pass(60, SOUND), "it is not well at once");
    assertEquals(Optional.empty(), pass(1_800, SOUND));
  }

  @Test
  void staysWhileAnotherIsAway() {
    assertEquals(Optional.of(Neighbours.SELF), pass(60, DYING));
    others.vanishes(second);
    assertEquals(Optional.empty(), pass(1, DYING));
  }

  /** The others are to take what that one has: it would go nowhere, or to a node that leaves. */
  @Test
  void staysWhileAnOperatorHasAnotherEmptied() {
    assertEquals(Optional.of(Neighbours.SELF), pass(60, DYING));
    others.says(Neighbours.SELF, NodeLifecycle.AILS);
    others.says(second, NodeLifecycle.DRAINS);
    assertEquals(Optional.empty(), pass(1, DYING));
    others.says(second, NodeLifecycle.EVACUATES);
    assertEquals(Optional.empty(), pass(1, DYING));
  }

  /** It would be given back what it has just been rid of, and may die with it. */
  @Test
  void goesOnLeavingIfOthersCanTakeWhatIsDrained() {
    Neighbours many = new Neighbours(4);
    many.says(many.node(0), NodeLifecycle.DRAINS);
    assertEquals(Optional.empty(), many.pass(60, DYING), "but does not begin");
    many.says(Neighbours.SELF, NodeLifecycle.AILS);
    assertEquals(Optional.of(Neighbours.SELF), many.pass(1, DYING));
    many.says(many.node(1), NodeLifecycle.STOPS);
    assertEquals(Optional.empty(), many.pass(1, DYING));
  }

  @Test
  void doesNotBeginToLeaveWhileAnotherIsAboutToStop() {
    others.says(second, NodeLifecycle.STOPS);
    assertEquals(Optional.empty(), pass(60, DYING));
    others.says(Neighbours.SELF, NodeLifecycle.AILS);
    assertEquals(Optional.of(Neighbours.SELF), pass(1, DYING), "what has begun goes on");
  }

  /** Overload makes loops late: others would be no better off. */
  @Test
  void isNotEmptiedForWorkThatComesLate() {
    NodeHealth late = new NodeHealth(new Waits(1, 0, 1), 0, 0.3, 0, 5, 0, 0.4, 5_000, 1);
    assertEquals(Optional.empty(), pass(600, late));
  }

  /** It has failed nine times this month: that is a reason to be careful with it, not to leave. */
  @Test
  void isNotEmptiedForWhatIsOver() {
    others.past(new PastFailures(2, 9, Neighbours.BEGIN));
    assertEquals(Optional.empty(), pass(120, SOUND));
    assertTrue(FailureModel.UNTAUGHT.risk(others.signs(SOUND)) > 0.5, "the test tests nothing");
  }

  /** The others would learn from it that disks which get slow do no harm. */
  @Test
  void tellsNothingOfTroubleThatPasses() {
    pass(60, SOUND);
    pass(20, DYING);
    assertEquals(List.of(), others.watch().own().signs());
    pass(20, DYING);
    assertTrue(others.watch().own().signs().contains(1F), others.watch().signs());
  }

  @Test
  void learnsFromNodesThatFail() {
    pass(60, SLOW);
    float before = risk();
    others.tells(second, others.watch().own());
    for (int failures = 0; failures < 5; failures++) {
      pass(1, SLOW);
      others.vanishes(second);
      pass(10, SLOW);
      others.beginsAnew(second);
      pass(600, SLOW);
    }
    assertTrue(risk() > 1.5 * before, before + " became " + risk());
  }

  @Test
  void whoStoodStillHasNotFailed() {
    pass(1, SOUND);
    others.vanishes(second);
    pass(100, SOUND);
    others.returns(second);
    pass(600, SOUND);
    assertEquals(FailureModel.UNTAUGHT, others.watch().model());
  }

  /** The news comes with the last breath: no status has ever told it. */
  @Test
  void whoHasSaidThatItLeavesHasNotFailed() {
    pass(1, SOUND);
    others.vanishes(second);
    others.says(second, NodeLifecycle.STOPS);
    pass(600, SOUND);
    assertEquals(FailureModel.UNTAUGHT, others.watch().model());
  }

  /** Cut off from all others, a node hears nothing of them; they are well. */
  @Test
  void aPartitionTeachesNothing() {
    pass(1, SOUND);
    others.vanishes(second);
    pass(20, SOUND);
    others.vanishes(others.node(1));
    pass(3_600, SOUND);
    others.beginsAnew(second);
    others.beginsAnew(others.node(1));
    pass(600, SOUND);
    assertEquals(FailureModel.UNTAUGHT, others.watch().model());
  }
}
