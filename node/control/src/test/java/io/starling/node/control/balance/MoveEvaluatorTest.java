package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Move.PassRole;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has passed a segment on to node 2, from which half a core was expected to go along. */
class MoveEvaluatorTest {
  private static final double MOVED_CORES = 0.5;

  private final MoveEvaluator evaluator = new MoveEvaluator();
  private final List<MoveEvaluator.Verdict> verdicts = new ArrayList<>();
  private ServiceLevelSample source = new ServiceLevelSample(2, 5, 0, 1);
  private ServiceLevelSample target = new ServiceLevelSample(2, 5, 0, 0.25);
  private ServiceLevelSample bystander = new ServiceLevelSample(2, 5, 0, 0.5);
  private long second;

  /** Seconds between two reports of a node that come here. */
  private int newsEach = 1;

  private static NodeStatus status(int node, long version, ServiceLevelSample felt) {
    Resources movable = new Resources(felt.cores(), 0, 0, 0);
    LoadReport load =
        new LoadReport(
            Resources.NONE,
            movable,
            movable,
            (float) felt.lagMillis(),
            (float) felt.p99Millis(),
            (float) felt.refused(),
            List.of());
    return new NodeStatus(
        id(node),
        new Stamp(1, version),
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, "zone"),
            Utilisation.IDLE,
            0,
            Holdings.NONE,
            NodeLifecycle.STAYS,
            load,
            Reserve.NONE,
            MovesReport.NONE,
            HealthReport.SOUND,
            List.of()));
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second++;
      long version = second / newsEach;
      List<NodeStatus> statuses =
          List.of(
              status(1, version, source),
              status(2, version, target),
              status(3, version, bystander));
      verdicts.addAll(evaluator.observe(statuses, second * 1_000_000_000));
    }
  }

  private void move() {
    Configuration before = new Configuration(7, 1, id(1), List.of(id(1), id(2)));
    ResourceVector load = new ResourceVector(MOVED_CORES, 0, 0, 0, 0);
    Correction correction = new Correction(id(2), load, load);
    PendingDecision decision =
        new PendingDecision(new PassRole<>(7, id(2)), before, null, id(2), correction, 0);
    evaluator.begin(decision, id(1), before.withPrimary(id(2)), second * 1_000_000_000);
  }

  @Test
  void saysHowItWasAndHowItIsBesideWhatWasExpected() {
    pass(60);
    move();
    source = new ServiceLevelSample(1.5, 4, 0, 0.5);
    target = new ServiceLevelSample(3, 6, 0, 0.75);
    pass(30);
    MoveEvaluator.Verdict verdict = verdicts.getFirst();
    assertFalse(verdict.hurt());
    assertEquals(0.5, verdict.latencyRise(), 1e-6);
    assertEquals(
        id(1)
            + " had p99 2.0 -> 1.5 ms, loop lag 5 -> 4 ms, 0 -> 0 rejected/s,"
            + " 1.00 -> 0.50 cores (-0.50 expected); "
            + id(2)
            + " had p99 2.0 -> 3.0 ms, loop lag 5 -> 6 ms, 0 -> 0 rejected/s,"
            + " 0.25 -> 0.75 cores (+0.50 expected)",
        verdict.why());
    assertEquals(1, evaluator.lessons().coresRatio(), 1e-6);
    assertEquals(1, evaluator.lessons().judged());
    assertEquals(0, evaluator.lessons().hurt());
  }

  @Test
  void blamesAMoveAfterWhichClientsAreRefused() {
    pass(60);
    move();
    target = new ServiceLevelSample(2, 5, 20, 0.75);
    pass(30);
    assertTrue(verdicts.getFirst().hurt(), verdicts.getFirst().why());
    assertEquals(1, evaluator.lessons().hurt());
  }

  /** In a large cluster news of a node does not come each second. */
  @Test
  void judgesByHalfAsManyReportsWhenTheTimeIsOver() {
    newsEach = 3;
    pass(60);
    move();
    target = new ServiceLevelSample(80, 5, 0, 0.75);
    pass(23);
    assertEquals(List.of(), verdicts);
    pass(7);
    assertTrue(verdicts.getFirst().hurt(), verdicts.getFirst().why());
  }

  @Test
  void judgesNothingByFewerStill() {
    newsEach = 5;
    pass(60);
    move();
    target = new ServiceLevelSample(80, 5, 0, 0.75);
    pass(60);
    assertEquals(List.of(), verdicts);
    assertEquals(0, evaluator.count());
  }

  /** The clients of all nodes wait longer, and so it is not for the move. */
  @Test
  void doesNotBlameAMoveForWhatTheOthersFeelAsWell() {
    pass(60);
    move();
    target = new ServiceLevelSample(60, 300, 20, 0.75);
    bystander = new ServiceLevelSample(50, 200, 15, 0.5);
    pass(30);
    assertFalse(verdicts.getFirst().hurt(), verdicts.getFirst().why());
  }

  /** A busy neighbour slows the nodes of a machine unevenly. */
  @ParameterizedTest
  @CsvSource({"400, 5, 5", "40, 400, 5", "5, 400, 40"})
  void neitherBlamesNorLearnsFromLagOnANodeThatGainedNoLoad(
      int atSource, int atTarget, int elsewhere) {
    pass(60);
    move();
    source = new ServiceLevelSample(atSource, atSource, 0, 0.5);
    target = new ServiceLevelSample(atTarget, atTarget, 0, 0.75);
    bystander = new ServiceLevelSample(elsewhere, elsewhere, 0, 0.5);
    pass(30);
    assertFalse(verdicts.getFirst().hurt(), verdicts.getFirst().why());
    assertEquals(evaluator.lessons().latencyRise(), verdicts.getFirst().latencyRise());
  }

  @Test
  void doesNotBlameAMoveForLagThatBeganJustBeforeIt() {
    pass(60);
    target = new ServiceLevelSample(2, 400, 0, 0.25);
    pass(1);
    move();
    pass(30);
    assertFalse(verdicts.getFirst().hurt(), verdicts.getFirst().why());
  }

  @Test
  void doesNotBlameAMoveForThePeakThatItPreparedFor() {
    pass(60);
    move();
    source = new ServiceLevelSample(30, 5, 0, 2);
    target = new ServiceLevelSample(30, 5, 0, 2);
    pass(30);
    assertFalse(verdicts.getFirst().hurt(), verdicts.getFirst().why());
  }

  /** Within bounds: it is another machine, and not another program. */
  @Test
  void learnsWhatASegmentTakesElsewhere() {
    pass(60);
    move();
    target = new ServiceLevelSample(2, 5, 0, 1.25);
    pass(30);
    assertEquals(1.1, evaluator.lessons().coresRatio(), 1e-6);
    for (int i = 0; i < 100; i++) {
      evaluator.lessons().took(1_000);
    }
    assertEquals(2, evaluator.lessons().coresRatio());
  }
}
