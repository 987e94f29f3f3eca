package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static io.starling.node.control.balance.World.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.balance.MoveEvaluator.Verdict;
import io.starling.node.control.migration.MoveKind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RollbackPolicyTest {
  private static final long SECOND = 1_000_000_000;

  private final RollbackPolicy blame = new RollbackPolicy();

  private static Verdict verdict(int segment, int target, boolean hurt) {
    Configuration from = new Configuration(segment, 1, id(1), ids(1, 2, 3));
    Placement<io.starling.storage.id.NodeId> to = new Placement<>(id(1), ids(1, 2, target));
    PendingDecision decision = PendingDecision.of(id(1), from, to, MoveKind.SPREAD, 10, 0);
    return new Verdict(decision, from.withMembers(id(1), ids(1, 2, target)), 0.5, hurt, "");
  }

  private static List<Verdict> verdicts(int count, int target, boolean hurt) {
    return IntStream.range(0, count).mapToObj(i -> verdict(i, target, hurt)).toList();
  }

  @Test
  void aPartOfThoseThatCameTogetherGoesBackAndTheOthersWait() {
    assertEquals(16, blame.of(verdicts(64, 4, true), 0).size());
    assertEquals(List.of(), blame.of(verdicts(48, 4, true), 10 * SECOND));
    assertEquals(12, blame.of(verdicts(48, 4, true), 30 * SECOND).size());
  }

  @Test
  void oneAloneIsToBlame() {
    assertEquals(1, blame.of(verdicts(1, 4, true), 0).size());
    assertEquals(1, blame.of(verdicts(1, 5, true), 0).size(), "another node");
  }

  @Test
  void ofThoseThatHurtNobodyOneIsLearnedFrom() {
    assertEquals(1, blame.of(verdicts(64, 4, false), 0).size());
  }
}
