package io.starling.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.Words;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules of {@link ConnectionOrder} hold between runs and single requests. */
class ConnectionOrderRunsTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Call> calls = new ArrayList<>();
  private final ConnectionOrder order =
      new ConnectionOrder(this::sent, new KnownLayout(new SegmentLayout(4)), tasks::add);

  /** A request whose key is its number. */
  private final class Call {
    final int number = calls.size();
    final SegmentRequest request;
    ReplyReceiver sent;
    Reply reply;

    Call(String command, int segment) {
      request =
          new SegmentRequest(
              segment, Words.of(command, Integer.toString(number)), Levels.DEFAULT, 1);
      calls.add(this);
    }

    void receive(Reply given) {
      assertNull(reply, "a second reply");
      reply = given;
    }

    void answer(Reply answer) {
      sent.receive(answer);
      runTasks();
    }
  }

  private void sent(SegmentRequest request, ReplyReceiver receiver) {
    Call call = calls.get(Integer.parseInt(Words.text(request.arguments().get(1))));
    assertFalse(isHeldBack(call), "sent too early");
    assertNull(call.sent, "sent twice");
    assertEquals(call.number, receiver.position());
    call.sent = receiver;
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private Call submit(String command, int segment) {
    Call call = new Call(command, segment);
    order.submit(call.request, call::receive);
    return call;
  }

  private List<Call> submitRun(String command, int... segments) {
    List<Call> members = IntStream.of(segments).mapToObj(each -> new Call(command, each)).toList();
    RequestRun run = pack(members);
    order.submitAdmitted(run, receiver(run, members));
    return members;
  }

  private static RequestRun pack(List<Call> members) {
    return RequestRun.pack(
        members.getFirst().request.command(),
        new RequestRun.Origin(Levels.DEFAULT, 1, ClientContext.DEFAULT),
        members.stream().map(call -> call.request.arguments()).toList(),
        i -> members.get(i).request.segment());
  }

  private static RunReceiver receiver(RequestRun run, List<Call> members) {
    return answered ->
        IntStream.range(0, run.size())
            .filter(i -> (answered >>> i & 1) != 0)
            .forEach(i -> members.get(i).receive(run.reply(i)));
  }

  private static Command command(String name) {
    return CommandTable.find(Words.bytes(name));
  }

  @Test
  void aWriteWaitsOnlyForTheReadsOfItsOwnSegment() {
    List<Call> reads = submitRun("GET", 0, 1, 0);
    assertFalse(order.admitsAtOnce(command("DEL"), 0));
    assertTrue(order.admitsAtOnce(command("DEL"), 2));
    Call write = submit("DEL", 0);

    reads.get(0).answer(Reply.NIL);
    assertNull(write.sent);
    reads.get(2).answer(Reply.NIL);

    assertNotNull(write.sent);
  }

  @Test
  void aWriteWaitsUntilARepeatableRunIsFinal() {
    List<Call> reads = List.of(new Call("GET", 0), new Call("GET", 1));
    RequestRun run = pack(reads);
    List<Runnable> finishers = new ArrayList<>();
    order.submitAdmittedRepeatable(run, receiver(run, reads), finishers::add);
    Call write = submit("DEL", 1);
    reads.forEach(read -> read.answer(Reply.NIL));
    assertNull(write.sent);

    finishers.forEach(Runnable::run);
    runTasks();

    assertNotNull(write.sent);
  }

  @Test
  void heldRequestsShareTheOutageOfTheirSegment() {
    Reply down = Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
    List<Call> reads = submitRun("GET", 0, 1);
    Call lost = submit("DEL", 1);
    Call other = submit("DEL", 0);

    reads.get(1).answer(down);

    assertEquals(down, lost.reply);
    assertNull(lost.sent);
    assertNull(other.reply);
  }

  @Test
  void aRunThatFailsInTwoSegmentsStopsTheHeldWritesOfBoth() {
    List<Call> lost = submitRun("INCR", 0, 1);
    Call read = submit("GET", 1);
    Call write = submit("INCR", 1);
    Call release = submit("DEL", 1);

    lost.forEach(call -> call.sent.receive(Reply.failure(ErrorCode.UNKNOWN, "no reply")));
    read.answer(Reply.NIL);

    assertNull(write.sent);
    assertEquals(FailedWrites.REFUSAL, write.reply);
    assertEquals(FailedWrites.REFUSAL, release.reply);
  }

  @Test
  void aRequestIsSentExactlyWhenNoRuleHoldsItBack() {
    for (long seed = 1; seed <= 200; seed++) {
      try {
        new ConnectionOrderRunsTest().play(new Random(seed));
      } catch (AssertionError wrong) {
        throw new AssertionError("seed " + seed + ": " + wrong.getMessage(), wrong);
      }
    }
  }

  private void play(Random random) {
    List<String> commands = List.of("GET", "INCR", "DEL", "LPUSH", "ZADD");
    for (int step = 0; step < 60 || !order.isIdle(); step++) {
      List<Call> inFlight =
          calls.stream().filter(call -> call.sent != null && call.reply == null).toList();
      if (step < 60 && (inFlight.isEmpty() || random.nextInt(3) == 0)) {
        String name = commands.get(random.nextInt(commands.size()));
        int[] wanted = random.ints(1 + random.nextInt(4), 0, 4).toArray();
        int[] admitted =
            IntStream.of(wanted)
                .takeWhile(each -> order.admitsAtOnce(command(name), each))
                .toArray();
        if (admitted.length > 0 && random.nextInt(4) > 0) {
          submitRun(name, admitted);
        } else {
          submit(name, wanted[0]);
        }
      } else {
        assertFalse(inFlight.isEmpty(), "not idle although nothing is in flight");
        inFlight.get(random.nextInt(inFlight.size())).answer(Reply.OK);
      }
      calls.forEach(call -> assertTrue(call.sent != null || isHeldBack(call), "held in vain"));
    }
    assertTrue(calls.stream().allMatch(call -> call.reply != null));
  }

  private boolean isHeldBack(Call call) {
    return calls.subList(0, call.number).stream()
        .anyMatch(earlier -> earlier.reply == null && holdsBack(earlier, call.request));
  }

  private static boolean holdsBack(Call earlier, SegmentRequest later) {
    SegmentRequest first = earlier.request;
    if (first.segment() == later.segment()) {
      return earlier.sent == null || (!first.mayWrite() && later.mayWrite());
    }
    String name = later.command().name();
    return first.mayWrite()
        && !first.command().name().equals(name)
        && List.of("lpush", "zadd", "del").contains(name);
  }
}
