package io.starling.node.forwarding;

import static io.starling.node.forwarding.FakeDispatcherContext.PRIMARY;
import static io.starling.node.forwarding.FakeDispatcherContext.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDispatcherTest {
  private static final NodeId SUCCESSOR = new NodeId(0, 3);
  private static final long TIMEOUT_NANOS = DispatcherSettings.DEFAULT.timeout().toNanos();
  private static final long EXPANDED_AFTER_NANOS = TIMEOUT_NANOS / 16;

  private final DispatchedRuns loop = new DispatchedRuns(true, DispatcherSettings.DEFAULT);

  @Test
  void deliversTheAnswersOfEachRunTogetherAndOnce() {
    loop.ask("INCR", 1, 0, 1, 0);
    loop.ask("GET", 2, 0, 1);
    assertEquals(
        List.of(102L, 106L, 110L, 114L, 118L),
        loop.host.sent.stream().map(ForwardMessage::id).toList());

    List<Answer> answers = IntStream.of(2, 0, 1, 3, 4).mapToObj(loop::answer).toList();
    loop.receive(answers);
    loop.receive(answers);

    assertEquals("{0=:0, 1=:1, 2=:2, 3=:3, 4=:4}", loop.replies.toString());
    assertEquals(List.of(3, 2), loop.deliveries);
    assertEquals(List.of(), loop.offered);
    assertEquals(0, loop.dispatcher.outstanding());
  }

  @Test
  void anEarlyAnswerCountsOnlyWithItsWriteAndOnlyOnce() {
    loop.ask("INCR", 1, 0);
    Version write = new Version(2, 5);
    List<EarlyAnswer> early = List.of(new EarlyAnswer(102, Reply.number(7), 0, write));

    loop.host.acknowledged = new Version(2, 4);
    loop.receive(early);
    assertEquals(Map.of(), loop.replies);
    loop.host.acknowledged = write;
    loop.receive(early);
    loop.receive(List.of(new Answer(102, Reply.failure(ErrorCode.UNKNOWN, "the epoch has ended"))));

    assertEquals(Map.of(0, ":7"), loop.replies);
    assertEquals(0, loop.dispatcher.outstanding());
  }

  @Test
  void anEarlyAnswerDoesNotPassAWriteWhoseOutcomeIsOpen() {
    loop.ask("INCR", 1, 0, 1);
    loop.ask("DECR", 1, 0);
    Version write = new Version(2, 5);
    loop.host.acknowledged = write;

    loop.receive(List.of(new EarlyAnswer(110, Reply.OK, 0, write)));
    assertEquals(Map.of(), loop.replies);
    loop.receive(List.of(new EarlyAnswer(106, Reply.number(1), 1, write), loop.answer(1)));
    assertEquals(Map.of(1, ":1"), loop.replies);
    loop.receive(List.of(loop.answer(0)));
    assertEquals(List.of(1, 1), loop.deliveries);
  }

  @Test
  void onlyTheFirstRequestOfAPipelineMayBeAnsweredEarly() {
    loop.host.primary = FakeDispatcherContext.SELF;
    loop.outcomes = _ -> ShortcutOutcome.DECLINED;

    loop.askAsPeer("INCR", 1, 0);
    loop.askAsPeer("DECR", 1, 0, 1);
    loop.askAsPeer("INCR", 2, 0);

    assertEquals(
        List.of(true, false, false, true),
        loop.host.taken.stream().map(each -> each.early() != null).toList());
  }

  @Test
  void ignoresIdsThatItHasNotGiven() {
    loop.ask("INCR", 1, 0, 0);

    loop.receive(Stream.of(98, 103, 110).map(id -> new Answer(id, Reply.OK)).toList());

    assertEquals(Map.of(), loop.replies);
    assertEquals(2, loop.dispatcher.outstanding());
  }

  @Test
  void aRunOfTheLargestSizeIsAnsweredWhole() {
    loop.ask("GET", 1, new int[Long.SIZE]);

    loop.receive(IntStream.range(0, Long.SIZE).mapToObj(loop::answer).toList());

    assertEquals(List.of(Long.SIZE), loop.deliveries);
  }

  @Test
  void aDeclinedRequestDoesNotPassThoseThatAreToBeForwarded() {
    loop.outcomes = number -> number == 2 ? ShortcutOutcome.DECLINED : null;

    loop.ask("INCR", 1, 0, 0, 0, 0);

    assertEquals(List.of("0", "1", "2", "3"), loop.sent());
    assertEquals(List.of(2), loop.offered);
  }

  @Test
  void aDeclinedRequestKeepsItsPlaceWhenAllAreResent() {
    loop.outcomes = number -> number == 1 ? ShortcutOutcome.DECLINED : null;
    loop.ask("INCR", 1, 0, 0, 0);

    loop.receive(IntStream.range(0, 3).mapToObj(sent -> refusal(loop, sent)).toList());
    loop.tickAfter(1);

    assertEquals(List.of("0", "1", "2", "0 resumes", "1", "2"), loop.sent());
  }

  @Test
  void noShortcutPassesARequestThatWaits() {
    loop.host.primary = SELF;
    loop.host.refused = "INCR";
    loop.outcomes = number -> number == 1 ? ShortcutOutcome.DECLINED : ShortcutOutcome.ANSWERED;

    loop.ask("INCR", 1, 0, 0, 0);
    loop.ask("GET", 1, 0);

    assertEquals("{0=+OK}", loop.replies.toString());
    assertEquals(List.of(1, 2, 3), loop.offered);
  }

  @Test
  void afterARefusalTheRestOfItsSegmentIsResentInOrder() {
    loop.ask("INCR", 1, 0, 0, 1, 0);
    loop.receive(List.of(loop.answer(0), refusal(loop, 1)));
    loop.ask("INCR", 1, 0);
    loop.tickAfter(1);
    assertEquals(4, loop.sent().size(), "request 3 may yet be refused");

    loop.receive(List.of(loop.answer(2), refusal(loop, 3)));
    loop.tickAfter(1);
    loop.receive(IntStream.of(4, 5, 6).mapToObj(loop::answer).toList());

    assertEquals(List.of("1 resumes", "3", "4"), loop.sent().subList(4, 7));
    assertEquals("{0=:0, 1=:1, 2=:2, 3=:3, 4=:4}", loop.replies.toString());
  }

  @Test
  void inANewEpochLaterRequestsWaitForWhatTheOldPrimaryWasSent() {
    loop.ask("INCR", 1, 0, 0);
    loop.host.primary = SUCCESSOR;
    loop.dispatcher.adopted(0, SUCCESSOR, loop.now());
    loop.ask("INCR", 1, 0);
    assertEquals(2, loop.sent().size());

    loop.receive(List.of(loop.answer(0), refusal(loop, 1)));
    loop.tickAfter(1);

    assertEquals(List.of("0", "1", "1 resumes", "2"), loop.sent());
    assertEquals(List.of(PRIMARY, PRIMARY, SUCCESSOR, SUCCESSOR), loop.host.receivers);
  }

  @Test
  void aLostConnectionMakesWritesUnknownAndRepeatsReads() {
    loop.ask("INCR", 1, 0, 1);
    loop.ask("GET", 2, 0, 1);
    loop.receive(List.of(loop.answer(0)));

    loop.dispatcher.disconnected(PRIMARY, loop.now());
    loop.tickAfter(1);
    loop.receive(IntStream.of(1, 4, 5).mapToObj(loop::answer).toList());

    assertEquals("{0=:0, 1=UNKNOWN, 2=:2, 3=:3}", loop.replies.toString());
    assertEquals(6, loop.sent().size());
  }

  @ParameterizedTest
  @CsvSource({"-1, [2]", "0, '[1, 1]'"})
  void aRunIsExpandedAfterASixteenthOfTheTimeout(long beyondNanos, String deliveries) {
    loop.ask("INCR", 1, 0, 0);

    loop.tickAfter(EXPANDED_AFTER_NANOS + beyondNanos);
    loop.receive(List.of(loop.answer(0), loop.answer(1)));

    assertEquals(deliveries, loop.deliveries.toString());
  }

  @Test
  void writesThatDoNotCommitTimeOutFromTheirArrival() {
    loop.host.primary = SELF;
    loop.ask("INCR", 1, 0, 0, 0);
    loop.host.taken.get(0).receive(Reply.OK);
    loop.tickAfter(EXPANDED_AFTER_NANOS);
    loop.host.taken.get(1).receive(Reply.OK);
    loop.tickAfter(TIMEOUT_NANOS - EXPANDED_AFTER_NANOS - 1);
    assertEquals(2, loop.replies.size());

    loop.tickAfter(1);
    loop.host.taken.get(2).receive(Reply.OK);

    assertEquals("{0=+OK, 1=+OK, 2=UNKNOWN}", loop.replies.toString());
    assertEquals(0, loop.dispatcher.outstanding());
  }

  @Test
  void aBugInOneShortcutFailsOnlyItsRequest() {
    loop.outcomes =
        number -> {
          if (number == 1) {
            throw new IllegalStateException("a bug, as the test wants it");
          }
          return ShortcutOutcome.ANSWERED;
        };

    loop.ask("INCR", 1, 0, 0, 0);

    assertEquals("{0=+OK, 1=UNKNOWN, 2=+OK}", loop.replies.toString());
    assertEquals(1, loop.bugs.size());
  }

  @Test
  void aWriteThatMetABugMayStillCommitAfterItsRunWasExpanded() {
    loop.host.primary = SELF;
    loop.failingDeferral = 1;
    loop.ask("INCR", 1, 0, 0);
    loop.tickAfter(EXPANDED_AFTER_NANOS);

    loop.host.taken.forEach(write -> write.receive(Reply.OK));

    assertEquals("{0=UNKNOWN, 1=+OK}", loop.replies.toString());
  }

  /** {@link PipelineSimulationTest} shows that single requests keep their order. */
  @Test
  void runsFareExactlyAsSingleRequestsDo() {
    for (long seed = 1; seed <= 300; seed++) {
      assertEquals(play(seed, /* packs= */ false), play(seed, /* packs= */ true), "seed " + seed);
    }
  }

  /** Returns all that was sent, and the replies after each step. */
  private static List<Object> play(long seed, boolean packs) {
    DispatcherSettings usual = DispatcherSettings.DEFAULT;
    DispatchedRuns loop =
        new DispatchedRuns(
            packs,
            new DispatcherSettings(
                usual.timeout(), usual.followerReadMax(), 25, usual.partBytes()));
    loop.outcomes = number -> number % 7 == 3 ? ShortcutOutcome.DECLINED : null;
    Random random = new Random(seed);
    List<Object> history = new ArrayList<>();
    int asked = 0;
    for (int step = 0; step < 60; step++) {
      if (random.nextInt(3) == 0) {
        int[] segments = random.ints(1 + random.nextInt(5), 0, 3).toArray();
        String command = random.nextBoolean() ? "GET" : "INCR";
        if (random.nextInt(4) == 0) {
          loop.askAsPeer(command, 3, segments);
        } else {
          loop.ask(command, 1 + random.nextInt(2), segments);
          asked += segments.length;
        }
      } else {
        disturb(loop, random);
      }
      history.add(loop.replies.toString());
    }
    for (int tick = 0; tick < 10; tick++) {
      loop.tickAfter(TIMEOUT_NANOS);
    }
    assertEquals(asked, loop.replies.size(), "replies, with seed " + seed);
    assertEquals(0, loop.dispatcher.outstanding());
    assertEquals(List.of(), loop.bugs);
    List<String> sent = loop.sent();
    // Requests that time out in one tick are answered in any order.
    Set<String> answers = new TreeSet<>();
    for (int i = 0; i < sent.size(); i++) {
      if (loop.host.sent.get(i) instanceof Answer) {
        assertTrue(answers.add(sent.get(i)), "answered twice");
      } else {
        history.add(sent.get(i) + " to " + loop.host.receivers.get(i).low());
      }
    }
    return List.of(history, answers, loop.replies);
  }

  /** Time passes in steps that expand every run, since only then is its timeout extended. */
  private static void disturb(DispatchedRuns loop, Random random) {
    FakeDispatcherContext host = loop.host;
    switch (random.nextInt(16)) {
      case 0 -> {
        host.primary = List.of(SELF, PRIMARY, SUCCESSOR).get(random.nextInt(3));
        IntStream.range(0, 3).forEach(i -> loop.dispatcher.adopted(i, host.primary, loop.now()));
      }
      case 1 ->
          loop.dispatcher.disconnected(random.nextBoolean() ? PRIMARY : SUCCESSOR, loop.now());
      case 2 -> host.linked = random.nextInt(3) > 0;
      case 3 -> host.silent = random.nextBoolean();
      case 4 -> host.hot = random.nextBoolean();
      case 5, 6 -> loop.tickAfter(EXPANDED_AFTER_NANOS * random.nextInt(8));
      case 7 -> loop.dispatcher.tryAgain(loop.now());
      case 8, 9 -> {
        for (int i = Math.max(0, host.taken.size() - 6); i < host.taken.size(); i += 2) {
          host.taken.set(i, late -> {}).receive(Reply.number(-i));
        }
      }
      default -> loop.receive(responses(loop, random));
    }
  }

  /** To some of the latest forwards, which may have had one before. */
  private static List<ForwardMessage> responses(DispatchedRuns loop, Random random) {
    List<ForwardMessage> responses = new ArrayList<>();
    for (int i = Math.max(0, loop.host.sent.size() - 10); i < loop.host.sent.size(); i++) {
      if (loop.host.sent.get(i) instanceof Forward && random.nextBoolean()) {
        responses.add(random.nextInt(12) == 0 ? refusal(loop, i) : loop.answer(i));
      }
    }
    return responses;
  }

  private static NotServedHere refusal(DispatchedRuns loop, int sent) {
    return new NotServedHere(loop.host.forward(sent).id());
  }
}
