package io.starling.node.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LayoutSurveyTest {

  private static final Reply DOWN = Reply.failure(ErrorCode.CLUSTERDOWN, "down");

  private final KnownLayout known = new KnownLayout(new SegmentLayout(2));
  private final List<Integer> asked = new ArrayList<>();
  private final List<Reply> outcomes = new ArrayList<>();
  private Reply ofSecond = DOWN;

  @Test
  void isCompleteOnlyWhenEverySegmentHasAnsweredInThisEpoch() {
    LayoutSurvey survey =
        new LayoutSurvey(
            (request, reply) -> {
              asked.add(request.segment());
              reply.receive(request.segment() == 0 ? Reply.NIL : ofSecond);
            },
            known);
    survey.run(7, 2, outcomes::add);
    assertFalse(survey.isComplete(7));

    ofSecond = new Reply.Bulk(new LayoutDraft(known.get()).done().next().state().toByteArray());
    survey.run(7, 2, outcomes::add);
    survey.run(7, 2, outcomes::add);

    assertEquals(List.of(0, 1, 1), asked);
    assertEquals(List.of(DOWN, Reply.OK, Reply.OK), outcomes);
    assertEquals(1, known.get().version());
    assertTrue(survey.isComplete(7));
    assertFalse(survey.isComplete(8));
  }

  @Test
  void doesNotWaitForASegmentThatIsBeingCreated() {
    known.learn(
        new LayoutOrders(known.get(), 0, "")
            .split(new SegmentLayout.Range(0, 100, 0), 0.5, List.of(new NodeId(1, 1)))
            .next());
    LayoutSurvey survey =
        new LayoutSurvey(
            (request, reply) -> reply.receive(request.segment() < 2 ? Reply.NIL : DOWN), known);

    survey.run(7, 3, outcomes::add);

    assertEquals(List.of(Reply.OK), outcomes);
    assertTrue(survey.isComplete(7));
  }
}
