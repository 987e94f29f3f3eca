package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.wire.ForwardCodec;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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
    Attempt attempt = new Attempt(request, told::add, 0, 0, new BrokenLines(() -> 0, 0));
    sent.forEach(part -> attempt.gather(((AnswerPart) part).items()));
    assertTrue(((AnswerPart) sent.get(3)).last());
    attempt.receiveGathered(false);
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

  @Test
  void largeRepliesOfAnyShapeArrive() {
    byte[] text = new byte[20 << 20];
    new Random(1).nextBytes(text);
    assertArrives(new Reply.Bulk(text));
    assertArrives(new Reply.Pairs(List.of(LARGE, LARGE, Reply.EMPTY_ARRAY, LARGE)));
    assertArrives(
        Reply.array(
            Reply.OK, new Reply.Aggregate(Reply.Aggregate.Kind.SET, List.of(LARGE, LARGE, LARGE))));
  }

  @Test
  void deepRepliesArrive() {
    Reply reply = Reply.failure(ErrorCode.ERR, "innermost");
    for (int depth = 0; depth < 120; depth++) {
      reply = new Reply.Aggregate(Reply.Aggregate.Kind.SET, List.of(reply, Reply.number(depth)));
      assertArrives(reply);
    }
  }

  @Test
  void aFlatReplyThatLostItemsIsUnknown() {
    List<Reply> flat = FlatReply.flatten(Reply.array(Reply.OK, Reply.NIL));
    for (List<Reply> rest : List.of(flat.subList(0, 2), flat.subList(1, 3))) {
      assertEquals(ErrorCode.UNKNOWN, ((Reply.Failure) FlatReply.rebuild(rest)).code());
    }
  }

  private void assertArrives(Reply reply) {
    sent.clear();
    answers.answer(ASKER, 8, reply, false);
    List<Reply> told = new ArrayList<>();
    Attempt attempt =
        new Attempt(
            new SegmentRequest(7, List.of(), Levels.DEFAULT),
            told::add,
            0,
            0,
            new BrokenLines(() -> 0, 0));
    for (ForwardMessage message : sent) {
      byte[] bytes = ForwardCodec.toProto(message).toByteArray();
      assertTrue(bytes.length < 13 << 20);
      ForwardMessage decoded = ForwardCodec.decode(ByteBuffer.wrap(bytes));
      if (decoded instanceof AnswerPart part) {
        attempt.gather(part.items());
        if (part.last()) {
          attempt.receiveGathered(part.flattened());
        }
      } else {
        attempt.receive(((Answer) decoded).reply());
      }
    }
    assertEquals(resp3(reply), resp3(told.getFirst()));
  }

  private static ByteBuf resp3(Reply reply) {
    ByteBuf out = Unpooled.buffer();
    ReplyWriter.write(reply, RespVersion.RESP3, out);
    return out;
  }
}
