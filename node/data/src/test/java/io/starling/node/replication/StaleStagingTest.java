package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.forecast.shed.Placement;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The staging of a learner applies to one copy and one term, at either feature level. */
class StaleStagingTest {
  private static Ensemble withStagedLearner(int level) {
    Ensemble ensemble = level == 1 ? Ensemble.atLevelOne("abcd") : new Ensemble("abcd", "a/abc");
    ensemble.awaitServing('a');
    ensemble.submit('a', "SET k v");
    ensemble.hold("d>a", message -> message instanceof LearnerReport);
    aim(ensemble, "abd");
    ensemble.passUntil(() -> isStaged(ensemble));
    return ensemble;
  }

  private static void aim(Ensemble ensemble, String members) {
    ensemble.aim('a', new Placement<>(Ensemble.id('a'), Ensemble.members(members)), List.of());
    ensemble.settle();
  }

  private static boolean isStaged(Ensemble ensemble) {
    Replica learner = ensemble.replica('d');
    return learner.marks().isStagedFor(learner.configuration().epoch() + 1);
  }

  private static void completeMove(Ensemble ensemble) {
    ensemble.actor('d').releaseDisk();
    ensemble.release("d>a");
    aim(ensemble, "abd");
    ensemble.passUntil(() -> ensemble.replica('d').isMember());
    ensemble.awaitServing('a');
    assertEquals("v", ensemble.valueAt('d', "k"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRestartKeepsNeitherTheStagingOfADroppedCopyNorTheNextLoad(int level) {
    Ensemble ensemble = withStagedLearner(level);
    ensemble.actor('d').holdDisk();
    aim(ensemble, "abc");
    assertNull(ensemble.replica('d').copy());
    aim(ensemble, "abd");
    for (int restarts = 0; restarts < 2; restarts++) {
      ensemble.pass(1000);
      ensemble.actor('d').restart();
      assertNull(ensemble.replica('d').copy());
      assertFalse(isStaged(ensemble));
    }
    completeMove(ensemble);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theStagingOfAnEarlierTermDoesNotCount(int level) {
    Ensemble ensemble = withStagedLearner(level);
    ensemble.hold(
        "a>d",
        message ->
            message instanceof Release || (message instanceof Stage stage && stage.durably()));
    aim(ensemble, "abc");
    aim(ensemble, "abd");
    ensemble.release("d>a");
    ensemble.pass(6000);
    assertFalse(ensemble.replica('d').isMember());
    ensemble.release("a>d");
    completeMove(ensemble);
  }
}
