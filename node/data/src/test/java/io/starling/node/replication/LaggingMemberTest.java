package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.forecast.shed.Placement;
import io.starling.node.replication.protocol.AilingNodes;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Member c answers heartbeats, but its link takes no writes. */
class LaggingMemberTest {
  private final Ensemble ensemble = new Ensemble("abcd", "a/abc");

  LaggingMemberTest() {
    ensemble.awaitServing('a');
    ensemble.pass(1_000);
    ensemble.hold("a>c", message -> message instanceof Append || message instanceof Sync);
    ensemble.submit('a', "SET k v");
    ensemble.passUntil(() -> !ensemble.replica('a').equalMembers().contains(Ensemble.id('c')));
  }

  private void markFar() {
    ensemble
        .actor('a')
        .context()
        .setAiling(new AilingNodes(Set.of(), false, Set.of(Ensemble.id('c')), new TreeMap<>()));
  }

  private void aim(char primary, String members) {
    ensemble.aim('a', new Placement<>(Ensemble.id(primary), Ensemble.members(members)), List.of());
  }

  private boolean hasMoved() {
    return ensemble.replica('a').configuration().hasMember(Ensemble.id('d'));
  }

  @Test
  void aFarMemberThatLagsHoldsUpNoMoveAndTheWriteSurvivesTheNextFailover() {
    aim('a', "acd");
    ensemble.pass(3_000);
    assertFalse(hasMoved(), "a near member is waited for");
    markFar();
    ensemble.passUntil(this::hasMoved);
    ensemble.passUntil(() -> ensemble.replica('a').isServing());
    ensemble.cutOff('a');
    ensemble.passUntil(
        () -> ensemble.replica('c').isServing() || ensemble.replica('d').isServing());
    char primary = ensemble.replica('c').isServing() ? 'c' : 'd';
    assertEquals("v", ensemble.valueAt(primary, "k"));
  }

  @Test
  void itGetsNoRoleWhileItLags() {
    markFar();
    aim('c', "acd");
    ensemble.pass(5_000);
    assertFalse(hasMoved());
  }
}
