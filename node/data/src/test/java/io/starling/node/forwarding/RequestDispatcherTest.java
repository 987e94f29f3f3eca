package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.ForwardMessage.ReadElsewhere;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of a request that this node cannot answer at once. */
class RequestDispatcherTest {
  private static final NodeId SELF = FakeDispatcherContext.SELF;
  private static final NodeId PRIMARY = FakeDispatcherContext.PRIMARY;
  private static final NodeId OTHER = new NodeId(0, 3);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration FOLLOWER_READ = Duration.ofMillis(200);
  private static final int WAITING_MAX = 3;

  private final FakeDispatcherContext context = new FakeDispatcherContext();
  private final LoopCounter forwards = new LoopCounter();
  private final RequestDispatcher dispatcher =
      new RequestDispatcher(
          context,
          new DispatcherSettings(TIMEOUT, FOLLOWER_READ, WAITING_MAX, /* partBytes= */ 1 << 20),
          100,
          4,
          forwards);
  private long nowNanos = -50;

  private Now now() {
    return new Now(nowNanos, 0);
  }

  private static SegmentRequest request(String command) {
    List<byte[]> words =
        Arrays.stream(command.split(" "))
            .map(word -> word.getBytes(StandardCharsets.US_ASCII))
            .toList();
    return new SegmentRequest(7, words, Levels.DEFAULT);
  }

  private List<String> serve(String command) {
    List<String> told = new ArrayList<>();
    dispatcher.serve(request(command), reply -> told.add(text(reply)), now());
    return told;
  }

  private static String text(Reply reply) {
    return reply instanceof Reply.Failure failure ? failure.code().name() : "answered";
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
    dispatcher.tick(now());
  }

  @Test
  void answersWhatIsServedHere() {
    context.primary = SELF;
    List<String> told = serve("SET k v");
    context.taken.get(0).receive(Reply.OK);
    assertEquals(List.of("answered"), told);
    assertEquals(List.of(), context.sent);
    pass(Duration.ZERO);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void forwardsARequestOnceAndGivesBackTheAnswer() {
    List<String> told = serve("SET k v");
    pass(TIMEOUT.minusNanos(1));
    assertEquals(1, context.sent.size());
    assertEquals(1, forwards.count());
    dispatcher.answered(new Answer(context.forward(0).id(), Reply.OK), now());
    dispatcher.answered(new Answer(context.forward(0).id(), Reply.OK), now());
    assertEquals(List.of("answered"), told);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void countsWhatWaitsForEachSegment() {
    context.primary = SELF;
    serve("SET k v");
    serve("SET l v");
    context.primary = null;
    serve("GET k");
    assertArrayEquals(new int[] {0, 0, 0, 0, 0, 0, 0, 3}, dispatcher.outstandingBySegment(8));
    context.taken.get(0).receive(Reply.OK);
    assertEquals(2, dispatcher.outstandingBySegment(8)[7]);
    assertEquals(0, dispatcher.outstandingBySegment(0).length);
  }

  @Test
  void asksForOneOfThoseThatWaitForTheSameSegment() {
    context.primary = null;
    serve("SET k v");
    serve("SET l v");
    List<String> last = serve("GET k");
    pass(Duration.ofMillis(10));
    assertEquals(4, context.submitted);
    context.primary = SELF;
    pass(Duration.ofMillis(10));
    assertEquals(7, context.submitted);
    context.taken.get(2).receive(Reply.OK);
    assertEquals(List.of("answered"), last);
  }

  @Test
  void namesEachForwardSoThatTheAnswerFindsItsLoop() {
    serve("GET k");
    serve("GET l");
    assertEquals(100, context.forward(0).id());
    assertEquals(104, context.forward(1).id());
  }

  @Test
  void triesAgainAfterAnExplicitRefusal() {
    List<String> told = serve("SET k v");
    dispatcher.answered(new NotServedHere(100), now());
    assertEquals(1, context.sent.size());
    pass(Duration.ofMillis(10));
    assertEquals(2, context.sent.size());
    dispatcher.answered(new Answer(104, Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void goesAtOnceToThePrimaryOfWhichItWasToldMeanwhile() {
    List<String> told = serve("SET k v");
    context.primary = OTHER;
    dispatcher.answered(new NotServedHere(100), now());
    assertEquals(List.of(PRIMARY, OTHER), context.receivers);
    dispatcher.answered(new Answer(104, Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void saysWhoLeadsBeforeItRefuses() {
    dispatcher.serveForwarded(OTHER, new Forward(9, request("SET k v")), now());
    assertEquals(List.of(OTHER), context.told);
    assertEquals(0, context.sentBeforeTelling);
    assertEquals(List.of(new NotServedHere(9)), context.sent);
  }

  @Test
  void saysThatNobodyServesWhenItsPatienceIsOver() {
    context.primary = null;
    List<String> told = serve("SET k v");
    pass(TIMEOUT.minusNanos(1));
    assertEquals(List.of(), told);
    assertEquals(0, context.turnedAway);
    pass(Duration.ofNanos(1));
    assertEquals(List.of("CLUSTERDOWN"), told);
    assertEquals(0, dispatcher.outstanding());
    assertEquals(1, context.turnedAway, "counts once, however often it was tried");
  }

  @Test
  void doesNotForwardAWriteWhoseTimeIsUp() {
    context.primary = null;
    List<String> told = serve("SET k v");
    context.primary = PRIMARY;
    pass(TIMEOUT);
    assertEquals(List.of("CLUSTERDOWN"), told);
    assertEquals(List.of(), context.sent);
  }

  @Test
  void doesNotForwardAWriteThatHasNextToNoTimeForAnAnswer() {
    context.primary = null;
    List<String> told = serve("SET k v");
    List<String> read = serve("GET k");
    pass(TIMEOUT.multipliedBy(15).dividedBy(16));
    context.primary = PRIMARY;
    pass(Duration.ZERO);
    assertEquals(1, context.sent.size());
    assertEquals(List.of("CLUSTERDOWN"), told);
    assertEquals(List.of(), read);
  }

  @Test
  void aLostConnectionMakesAWriteUnknownAndAReadTryAgain() {
    List<String> write = serve("SET k v");
    List<String> read = serve("GET k");
    dispatcher.disconnected(OTHER, now());
    assertEquals(List.of(), write);
    dispatcher.disconnected(PRIMARY, now());
    assertEquals(List.of("UNKNOWN"), write);
    assertEquals(List.of(), read);
    pass(Duration.ofMillis(10));
    dispatcher.answered(new Answer(108, Reply.NIL), now());
    assertEquals(List.of("answered"), read);
  }

  @Test
  void anUnknownCommandCountsAsAWrite() {
    List<String> told = serve("FROBNICATE k");
    dispatcher.disconnected(PRIMARY, now());
    assertEquals(List.of("UNKNOWN"), told);
  }

  @Test
  void waitsForAConnectionThatIsNotThere() {
    context.linked = false;
    List<String> told = serve("SET k v");
    assertEquals(List.of(), told);
    context.linked = true;
    pass(Duration.ofMillis(10));
    dispatcher.answered(new Answer(context.forward(0).id(), Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void saysNoBeforeMoreWaitThanMay() {
    context.primary = null;
    for (int i = 0; i < WAITING_MAX; i++) {
      assertEquals(List.of(), serve("SET k v"));
    }
    assertEquals(0, context.turnedAway);
    assertEquals(List.of("BUSY"), serve("SET k v"));
    assertEquals(1, context.turnedAway);
    assertEquals(WAITING_MAX, dispatcher.outstanding());
  }

  @Test
  void forwardsNoMoreThanMayBeForwarded() {
    for (int i = 0; i < 2 * WAITING_MAX; i++) {
      assertEquals(List.of(), serve("GET k"));
    }
    assertEquals(WAITING_MAX, context.sent.size());
    assertEquals(List.of("BUSY"), serve("GET k"));
  }

  @Test
  void givesUpAWriteThatNoMajorityConfirms() {
    context.primary = SELF;
    List<String> write = serve("SET k v");
    List<String> read = serve("GET k");
    pass(TIMEOUT);
    assertEquals(List.of("UNKNOWN"), write);
    assertEquals(List.of("TRYAGAIN"), read);
    context.taken.get(0).receive(Reply.OK);
    assertEquals(List.of("UNKNOWN"), write);
  }

  @Test
  void keepsNothingThatIsAnsweredBehindOneThatIsNot() {
    context.primary = SELF;
    List<String> stuck = serve("SET k v");
    for (int i = 0; i < 50; i++) {
      serve("SET k v");
      context.taken.get(context.taken.size() - 1).receive(Reply.OK);
      serve("GET l");
    }
    for (ReplyReceiver each : context.taken.subList(1, context.taken.size())) {
      each.receive(Reply.OK);
    }
    pass(Duration.ofMillis(10));
    assertEquals(1, dispatcher.outstanding());
    assertEquals(List.of(), stuck);
  }

  @Test
  void answersWhatAnotherNodeForwarded() {
    context.primary = SELF;
    dispatcher.serveForwarded(OTHER, new Forward(9, request("SET k v")), now());
    assertEquals(List.of(), context.sent);
    context.taken.get(0).receive(Reply.OK);
    assertEquals(List.of(new Answer(9, Reply.OK)), context.sent);
  }

  @Test
  void refusesAtOnceWhatAnotherNodeForwardedInVain() {
    dispatcher.serveForwarded(OTHER, new Forward(9, request("SET k v")), now());
    assertEquals(List.of(new NotServedHere(9)), context.sent);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void tellsTheForwarderThatAWriteIsUnknown() {
    context.primary = SELF;
    dispatcher.serveForwarded(OTHER, new Forward(9, request("SET k v")), now());
    pass(TIMEOUT);
    Answer answer = (Answer) context.sent.get(0);
    assertEquals("UNKNOWN", text(answer.reply()));
  }

  @Test
  void anAnswerToNobodyChangesNothing() {
    dispatcher.answered(new Answer(1, Reply.OK), now());
    dispatcher.answered(new NotServedHere(1), now());
    assertEquals(0, dispatcher.outstanding());
    assertTrue(context.sent.isEmpty());
    assertEquals(0, context.submitted);
  }

  private FollowerRead followerRead(int index) {
    return context.forward(index).request().levels().followerRead();
  }

  @Test
  void sendsAReadOnToWhomThePrimaryNames() {
    context.ramp = OTHER;
    List<String> told = serve("GET k");
    assertEquals(OTHER, context.receivers.get(0));
    assertEquals(FollowerRead.TAKEN, followerRead(0));
    dispatcher.answered(new Answer(100, Reply.NIL), now());
    assertEquals(List.of("answered"), told);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void goesToThePrimaryItselfIfTheOtherRefuses() {
    serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, OTHER), now());
    dispatcher.answered(new NotServedHere(104), now());
    assertEquals(List.of(PRIMARY, OTHER, PRIMARY), context.receivers);
    assertEquals(FollowerRead.OVER, followerRead(2));
  }

  @Test
  void goesToThePrimaryItselfIfTheOtherIsSlow() {
    List<String> told = serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, OTHER), now());
    pass(FOLLOWER_READ.minusNanos(1));
    assertEquals(2, context.sent.size());
    pass(Duration.ofNanos(1));
    assertEquals(FollowerRead.OVER, followerRead(2));
    dispatcher.answered(new Answer(104, Reply.NIL), now());
    assertEquals(List.of(), told, "the answer of the other comes too late");
    dispatcher.answered(new Answer(108, Reply.NIL), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void goesToThePrimaryItselfIfTheOtherIsGone() {
    serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, OTHER), now());
    dispatcher.disconnected(OTHER, now());
    assertEquals(FollowerRead.OVER, followerRead(2));
  }

  @Test
  void answersFromTheCopyHereIfThePrimaryNamesThisNode() {
    context.reads = true;
    List<String> told = serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, SELF), now());
    assertEquals(1, dispatcher.outstanding());
    context.reading.get(0).receive(Reply.NIL);
    assertEquals(List.of("answered"), told);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void answersReadsOfAHotSegmentFromTheCopyHereUnasked() {
    context.reads = true;
    context.hot = true;
    List<String> told = serve("GET k");
    assertEquals(List.of(), context.sent);
    context.reading.get(0).receive(Reply.NIL);
    assertEquals(List.of("answered"), told);
    serve("SET k v");
    assertEquals(List.of(PRIMARY), context.receivers);
  }

  @Test
  void goesToThePrimaryItselfIfItDoesNotConfirmTheCopyHere() {
    context.reads = true;
    serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, SELF), now());
    context.reading.get(0).notConfirmed();
    assertEquals(1, context.sent.size());
    dispatcher.goOn(now());
    assertEquals(FollowerRead.OVER, followerRead(1));
  }

  @Test
  void goesToThePrimaryItselfIfThereIsNoCopyHere() {
    serve("GET k");
    dispatcher.answered(new ReadElsewhere(100, SELF), now());
    assertEquals(FollowerRead.OVER, followerRead(1));
  }

  @Test
  void tellsWhoForwardedAReadWhereToTakeIt() {
    context.ramp = OTHER;
    dispatcher.serveForwarded(PRIMARY, new Forward(7, request("GET k")), now());
    assertEquals(List.of(new ReadElsewhere(7, OTHER)), context.sent);
  }

  @Test
  void answersForwardedReadsFromTheCopyHereOrRefusesThem() {
    context.reads = true;
    SegmentRequest read = request("GET k").with(FollowerRead.TAKEN);
    dispatcher.serveForwarded(PRIMARY, new Forward(7, read), now());
    dispatcher.serveForwarded(PRIMARY, new Forward(8, read), now());
    context.reading.get(0).receive(Reply.NIL);
    context.reading.get(1).notConfirmed();
    context.reads = false;
    dispatcher.serveForwarded(PRIMARY, new Forward(9, read), now());
    assertEquals(
        List.of(new Answer(7, Reply.NIL), new NotServedHere(8), new NotServedHere(9)),
        context.sent);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void asksTheNewPrimaryForAReadIfTheOneBeforeIsSilent() {
    List<String> told = serve("GET k");
    context.primary = OTHER;
    context.silent = true;
    dispatcher.adopted(7, OTHER, now());
    assertEquals(1, context.sent.size(), "its segment is just changing hands");
    pass(Duration.ZERO);
    assertEquals(List.of(PRIMARY, OTHER), context.receivers);
    dispatcher.answered(new Answer(104, Reply.OK), now());
    dispatcher.answered(new NotServedHere(100), now());
    assertEquals(List.of("answered"), told);
    assertEquals(0, dispatcher.outstanding());
  }

  @Test
  void awaitsNoAnswerToAWriteOfAFormerPrimaryThatIsSilent() {
    List<String> told = serve("SET k v");
    context.primary = OTHER;
    context.silent = true;
    dispatcher.adopted(7, OTHER, now());
    pass(FOLLOWER_READ.minusNanos(1));
    assertEquals(List.of(), told);
    pass(Duration.ofNanos(1));
    assertEquals(List.of("UNKNOWN"), told);
  }

  @Test
  void awaitsTheWordOfAFormerPrimaryThatIsWell() {
    List<String> told = serve("SET k v");
    context.primary = OTHER;
    dispatcher.adopted(7, OTHER, now());
    pass(TIMEOUT.minusNanos(1));
    assertEquals(List.of(), told);
    dispatcher.answered(new Answer(100, Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }
}
