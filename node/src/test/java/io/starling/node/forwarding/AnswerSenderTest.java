package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswerSenderTest {
  private static final NodeId ASKER = new NodeId(0, 3);
  private static final Reply LARGE = new Reply.Bulk(new byte[6 << 20]);

  private final List<ForwardMessage> sent = new ArrayList<>();
  private final AnswerSender answers =
      new AnswerSender(this::send, DispatcherSettings.DEFAULT.partBytes());
  private boolean crowded;

  private boolean send(NodeId to, ForwardMessage message) {
    boolean large = message instanceof Answer answer && ReplyWriter.sizeOf(answer.reply()) > 1_000;
    boolean taken = !crowded || !large;
    if (taken) {
      sent.add(message);
    }
    return taken;
  }

  @Test
  void aLongListTravelsInSeveralMessages() {
    Reply whole = new Reply.Array(List.of(LARGE, LARGE, LARGE, Reply.NIL));
    answers.answer(ASKER, 8, whole, false);
    assertEquals(4, sent.size());
    List<Reply> told = new ArrayList<>();
    SegmentRequest request = new SegmentRequest(7, List.of(), Levels.DEFAULT);
    Attempt attempt = new Attempt(request, told::add, 0, 0);
    sent.forEach(part -> attempt.gather(((AnswerPart) part).items()));
    assertTrue(((AnswerPart) sent.get(3)).last());
    attempt.receiveGathered();
    assertEquals(List.of(whole), told);
  }

  @Test
  void asksForAReadAgainWhoseAnswerFindsNoRoom() {
    crowded = true;
    answers.answer(ASKER, 8, LARGE, false);
    assertEquals(List.of(new NotServedHere(8)), sent);
    assertTrue(answers.isCrowded(ASKER), "the next is not even read");
    answers.tick();
    assertFalse(answers.isCrowded(ASKER));
  }

  @Test
  void neverHasAWriteEvaluatedAgainWhoseAnswerFindsNoRoom() {
    crowded = true;
    answers.answer(ASKER, 8, LARGE, true);
    Answer answer = assertInstanceOf(Answer.class, sent.get(0));
    assertEquals(ErrorCode.UNKNOWN, assertInstanceOf(Reply.Failure.class, answer.reply()).code());
  }
}
