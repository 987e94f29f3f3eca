package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order of the requests of one connection for one segment. */
class RequestDispatcherPipelineTest {
  private static final NodeId SELF = FakeDispatcherContext.SELF;
  private static final NodeId OTHER = new NodeId(0, 3);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration FOLLOWER_READ = Duration.ofMillis(200);

  private final FakeDispatcherContext context = new FakeDispatcherContext();
  private final RequestDispatcher dispatcher =
      new RequestDispatcher(
          context,
          new DispatcherSettings(TIMEOUT, FOLLOWER_READ, 10, /* partBytes= */ 1 << 20),
          100,
          4,
          new LoopCounter());
  private long nowNanos;

  private Now now() {
    return new Now(nowNanos, 0);
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
    context.nanos = nowNanos;
    dispatcher.tick(now());
  }

  private static SegmentRequest request(String command, long connection) {
    List<byte[]> words =
        Arrays.stream(command.split(" "))
            .map(word -> word.getBytes(StandardCharsets.US_ASCII))
            .toList();
    return new SegmentRequest(7, words, Levels.DEFAULT, connection);
  }

  private static String text(Reply reply) {
    return reply instanceof Reply.Failure failure ? failure.code().name() : "answered";
  }

  private List<String> pipeline(String command) {
    List<String> told = new ArrayList<>();
    dispatcher.serve(request(command, 1), reply -> told.add(text(reply)), now());
    return told;
  }

  private String sentCommand(int index) {
    return new String(
        context.forward(index).request().arguments().get(0), StandardCharsets.US_ASCII);
  }

  @Test
  void nothingOvertakesARequestOfItsConnectionThatWaits() {
    context.primary = SELF;
    context.refused = "INCR";
    List<String> first = pipeline("INCR k");
    List<String> second = pipeline("SET k 5");
    List<String> other = new ArrayList<>();
    dispatcher.serve(request("SET k 6", 2), reply -> other.add(text(reply)), now());
    assertEquals(1, context.taken.size(), "another connection need not wait");
    context.taken.get(0).receive(Reply.OK);
    assertEquals(List.of("answered"), other);
    context.refused = "";
    pass(Duration.ofMillis(10));
    context.taken.get(1).receive(Reply.OK);
    assertEquals(List.of("answered"), first);
    assertEquals(List.of(), second);
  }

  @Test
  void laterRequestsWaitForAnOutgrownOneHoweverLongItRuns() {
    List<String> first = pipeline("LRANGE k 0 -1");
    List<String> second = pipeline("LLEN k");

    dispatcher.answered(new ForwardMessage.Answer(100, Outgrown.REPLY), now());
    dispatcher.answered(new NotServedHere(104), now());
    for (int seconds = 0; seconds < 60; seconds++) {
      pass(Duration.ofSeconds(1));
    }
    assertEquals(List.of(2, 1), List.of(context.sent.size(), context.large.size()));

    context.large.getFirst().receive(Reply.OK);
    dispatcher.tryAgain(now());
    assertEquals(List.of(List.of("answered"), List.of()), List.of(first, second));
    assertEquals(List.of("LLEN", true), List.of(sentCommand(2), context.forward(2).resumes()));
  }

  @Test
  void anEarlierRequestThatComesBackPassesAnOutgrownOne() {
    List<String> first = pipeline("GET k");
    List<String> _ = pipeline("LRANGE j 0 -1");

    dispatcher.answered(new ForwardMessage.Answer(104, Outgrown.REPLY), now());
    dispatcher.answered(new NotServedHere(100), now());
    pass(Duration.ofSeconds(1));

    assertEquals("GET", sentCommand(2));
    dispatcher.answered(new ForwardMessage.Answer(108, Reply.NIL), now());
    assertEquals(List.of("answered"), first);
  }

  @Test
  void aPrimaryRefusesWhatFollowsAnOutgrownRequest() {
    context.primary = SELF;
    dispatcher.serveForwarded(OTHER, new Forward(7, request("SORT k STORE j", 1)), now());
    context.taken.getFirst().receive(Outgrown.REPLY);
    dispatcher.serveForwarded(OTHER, new Forward(8, request("DEL k", 1)), now());
    dispatcher.serveForwarded(OTHER, new Forward(9, request("DEL k", 2)), now());

    assertEquals(
        List.of(new ForwardMessage.Answer(7, Outgrown.REPLY), new NotServedHere(8)), context.sent);
    assertEquals(2, context.taken.size());
  }

  @Test
  void aRequestWaitsForALargeLockUpToTheSetting() {
    context.primary = SELF;
    List<String> told = pipeline("INCR k");
    for (int seconds = 0; seconds <= context.lockTimeout().toSeconds(); seconds++) {
      context.taken.getLast().receive(LargeLock.REPLY);
      pass(Duration.ofSeconds(1));
    }
    assertEquals(List.of(), told);

    context.taken.getLast().receive(LargeLock.REPLY);
    assertEquals(List.of("TRYAGAIN"), told);
  }

  @Test
  void aRequestThatWaitedForRoomDoesNotEndTheRefusalOfAWriteInFlight() {
    pipeline("SET k 1");
    context.linked = false;
    pipeline("SET k 2");
    context.linked = true;
    pass(Duration.ofMillis(10));
    assertEquals(
        List.of(false, false),
        List.of(context.forward(0).resumes(), context.forward(context.sent.size() - 1).resumes()));
    assertEquals(2, context.sent.size());
  }

  @Test
  void nothingOvertakesARequestOfItsConnectionThatWasRefusedElsewhere() {
    pipeline("SET k 1");
    pipeline("GET k");
    context.primary = OTHER;
    dispatcher.adopted(7, OTHER, now());
    pipeline("DEL k");
    assertEquals(2, context.sent.size());
    dispatcher.answered(new NotServedHere(100), now());
    assertEquals(2, context.sent.size(), "the GET may be refused too");
    dispatcher.answered(new NotServedHere(104), now());
    assertEquals(1, context.againSoon);
    dispatcher.tryAgain(now());
    assertEquals(
        List.of("SET", "GET", "DEL"), List.of(sentCommand(2), sentCommand(3), sentCommand(4)));
    assertEquals(
        List.of(true, false, false),
        List.of(
            context.forward(2).resumes(),
            context.forward(3).resumes(),
            context.forward(4).resumes()));
  }

  @Test
  void aNodeThatFallsSilentHoldsUpNobodyForLong() {
    List<String> stuck = writeBeforeAndAfterTheRoleComesHere();
    context.silent = true;
    pass(FOLLOWER_READ.minusNanos(1));
    assertEquals(0, context.taken.size());
    pass(Duration.ofNanos(1));
    assertEquals(1, context.taken.size());
    assertEquals(List.of("UNKNOWN"), stuck, "it may yet be applied, behind the other");
    dispatcher.answered(new NotServedHere(100), now());
    assertEquals(1, context.taken.size(), "tried again, it would undo what came later");
  }

  @Test
  void aNodeThatIsHeardOfIsWaitedForUntilItRefuses() {
    writeBeforeAndAfterTheRoleComesHere();
    pass(TIMEOUT.minusNanos(1));
    assertEquals(0, context.taken.size());
    dispatcher.answered(new NotServedHere(100), now());
    dispatcher.tryAgain(now());
    assertEquals(2, context.taken.size());
  }

  /** The replies to the first. */
  private List<String> writeBeforeAndAfterTheRoleComesHere() {
    List<String> first = pipeline("SET k 1");
    context.primary = SELF;
    dispatcher.adopted(7, SELF, now());
    pipeline("SET k 2");
    return first;
  }

  @Test
  void refusesWhatFollowsAForwardedRequestThatItRefused() {
    SegmentRequest set = request("SET k 1", 1);
    dispatcher.serveForwarded(OTHER, new Forward(7, set), now());
    context.primary = SELF;
    dispatcher.serveForwarded(OTHER, new Forward(8, set), now());
    assertEquals(List.of(new NotServedHere(7), new NotServedHere(8)), context.sent);
    dispatcher.serveForwarded(OTHER, new Forward(9, set, /* resumes= */ true), now());
    dispatcher.serveForwarded(OTHER, new Forward(10, set), now());
    assertEquals(2, context.taken.size());
  }

  @Test
  void aRequestThatRunsIntoABugLeavesNoHoleInTheReplies() {
    List<Reply> told = new ArrayList<>();
    SegmentRequest nameless = new SegmentRequest(7, List.of(), Levels.DEFAULT, 1);
    assertThrows(
        IndexOutOfBoundsException.class, () -> dispatcher.serve(nameless, told::add, now()));
    assertEquals(ErrorCode.UNKNOWN, ((Reply.Failure) told.getFirst()).code());
  }
}
