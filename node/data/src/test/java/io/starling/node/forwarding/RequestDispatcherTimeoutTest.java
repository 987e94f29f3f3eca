package io.starling.node.forwarding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For how long the answer to a forwarded request is awaited. */
class RequestDispatcherTimeoutTest {
  private static final Duration TIMEOUT = DispatcherSettings.DEFAULT.timeout();

  private final FakeDispatcherContext context = new FakeDispatcherContext();
  private final RequestDispatcher dispatcher =
      new RequestDispatcher(context, DispatcherSettings.DEFAULT, 100, 4, new LoopCounter());
  private long nowNanos = -50;

  private Now now() {
    return new Now(nowNanos, 0);
  }

  private List<String> serve(String command) {
    List<byte[]> words =
        Arrays.stream(command.split(" ")).map(word -> word.getBytes(US_ASCII)).toList();
    List<String> told = new ArrayList<>();
    dispatcher.serve(
        new SegmentRequest(7, words, Levels.DEFAULT), reply -> told.add(text(reply)), now());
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
  void aWriteWhosePrimaryDoesNotAnswerIsUnknown() {
    List<String> told = serve("SET k v");
    context.silent = true;
    pass(TIMEOUT);
    assertEquals(List.of("UNKNOWN"), told);
    dispatcher.answered(new Answer(100, Reply.OK), now());
    assertEquals(List.of("UNKNOWN"), told);
  }

  @Test
  void aPrimaryThatIsHeardOfIsWaitedForTwiceAsLong() {
    List<String> first = serve("SET k v");
    List<String> second = serve("SET l v");
    pass(TIMEOUT.multipliedBy(2).minusNanos(1));
    dispatcher.answered(new Answer(context.forward(1).id(), Reply.OK), now());
    assertEquals(List.of("answered"), second);
    assertEquals(List.of(), first);
    pass(Duration.ofNanos(1));
    assertEquals(List.of("UNKNOWN"), first);
  }

  @Test
  void aNewcomerHearsOfAPrimaryByItsAnswersAlone() {
    context.silent = true;
    serve("SET k v");
    List<String> second = serve("SET l v");
    pass(TIMEOUT.minusMillis(1));
    dispatcher.answered(new Answer(context.forward(0).id(), Reply.OK), now());
    pass(Duration.ofMillis(2));
    dispatcher.answered(new Answer(context.forward(1).id(), Reply.OK), now());
    assertEquals(List.of("answered"), second);
  }

  @Test
  void oneThatWaitedBeforeItWasForwardedIsGivenUpInItsOwnTime() {
    context.silent = true;
    context.linked = false;
    List<String> early = serve("SET k 1");
    nowNanos += TIMEOUT.toNanos() / 2;
    context.linked = true;
    List<String> late = serve("SET k 2");
    pass(Duration.ZERO);
    assertEquals(2, context.sent.size());
    pass(TIMEOUT.dividedBy(2));
    assertEquals(List.of("UNKNOWN"), early);
    assertEquals(List.of(), late);
    assertEquals(1, dispatcher.outstanding());
  }

  @Test
  void aReadWhosePrimaryDoesNotAnswerWasCertainlyNotApplied() {
    context.silent = true;
    List<String> told = serve("GET k");
    pass(TIMEOUT);
    assertEquals(List.of("CLUSTERDOWN"), told);
  }

  @Test
  void aRequestDoesNotTimeOutWhileThoseAheadOfItAreAnswered() {
    List<List<String>> replies = Stream.generate(() -> serve("APPEND k v")).limit(10).toList();
    for (int i = 0; i < replies.size(); i++) {
      pass(TIMEOUT);
      dispatcher.answered(new Answer(context.forward(i).id(), Reply.OK), now());
      assertEquals(List.of("answered"), replies.get(i));
    }
  }

  private List<String> writeWhileFounding() {
    context.pause = SegmentPause.FOUNDING;
    List<String> told = serve("SET k v");
    dispatcher.answered(new ForwardMessage.NotServedHere(context.forward(0).id()), now());
    IntStream.range(0, 15).forEach(second -> pass(Duration.ofSeconds(1)));
    assertEquals(List.of(), told);
    return told;
  }

  @Test
  void aWriteWaitsForTheFoundingCopiesWithoutAskingAgain() {
    List<String> told = writeWhileFounding();
    assertEquals(1, context.sent.size());

    context.pause = SegmentPause.NONE;
    pass(Duration.ZERO);
    dispatcher.answered(new Answer(context.forward(1).id(), Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void theWaitForFoundingCopiesIsBounded() {
    List<String> told = writeWhileFounding();
    pass(TIMEOUT);
    assertEquals(List.of("CLUSTERDOWN"), told);
  }

  @ParameterizedTest
  @CsvSource({"false,1800", "true,6800"})
  void aRefusedRequestWaitsLongerIfItsSegmentIsResuming(boolean resuming, long millis) {
    List<String> told = serve("GET k");
    for (int waited = 0; waited < millis; waited += 100) {
      assertEquals(List.of(), told);
      dispatcher.answered(
          new ForwardMessage.NotServedHere(context.sent.getLast().id(), resuming), now());
      pass(Duration.ofMillis(100));
    }
    assertEquals(List.of("CLUSTERDOWN"), told);
  }

  @Test
  void aReadDoesNotWaitBehindAWriteThatAwaitsFounding() {
    writeWhileFounding();
    context.linked = false;
    serve("GET k");
    context.linked = true;
    pass(Duration.ZERO);
    assertEquals(2, context.sent.size());
  }

  @Test
  void aRefusalThatIsReadRightAfterAStallIsRetried() {
    List<String> told = serve("GET k");
    pass(Duration.ZERO);
    nowNanos += TIMEOUT.toNanos();
    dispatcher.answered(new ForwardMessage.NotServedHere(context.forward(0).id()), now());
    dispatcher.tryAgain(now());
    dispatcher.timeouts().tickedLate(TIMEOUT.toNanos(), nowNanos);
    pass(Duration.ZERO);
    dispatcher.answered(new Answer(context.forward(1).id(), Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void thePrimaryIsAskedAfterAFollowerReadThatUsedUpTheTimeout() {
    List<String> told = serve("GET k");
    dispatcher.answered(
        new ForwardMessage.ReadElsewhere(context.forward(0).id(), new NodeId(0, 3)), now());
    pass(TIMEOUT);
    dispatcher.answered(new Answer(context.forward(2).id(), Reply.OK), now());
    assertEquals(List.of("answered"), told);
  }

  @Test
  void aStallOfThisLoopIsNotHeldAgainstThePrimary() {
    context.silent = true;
    List<String> told = serve("GET k");
    nowNanos += TIMEOUT.toNanos();
    dispatcher.timeouts().tickedLate(TIMEOUT.toNanos(), nowNanos);
    pass(Duration.ZERO);
    assertEquals(List.of(), told);

    pass(TIMEOUT);
    assertEquals(List.of("CLUSTERDOWN"), told);
  }

  private void passUnderBulkLoad(int seconds) {
    for (int i = 0; i < seconds; i++) {
      dispatcher.timeouts().noteBulkTraffic();
      pass(Duration.ofSeconds(1));
    }
  }

  @Test
  void bulkTrafficExtendsTheTimeoutUpToABound() {
    List<String> told = serve("SET k v");
    passUnderBulkLoad(15);
    assertEquals(List.of(), told);
    passUnderBulkLoad(5);
    assertEquals(List.of("UNKNOWN"), told);
  }

  @Test
  void bulkTrafficDoesNotHideASilentPrimary() {
    List<String> told = serve("SET k v");
    context.silent = true;
    passUnderBulkLoad(2);
    assertEquals(List.of("UNKNOWN"), told);
  }
}
