package io.starling.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Access;
import io.starling.node.command.Words;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionOrderTest {
  private static final Reply DOWN = Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Call> calls = new ArrayList<>();

  private final class Call {
    private final SegmentRequest request;
    private ReplyReceiver sent;
    private Reply reply;

    Call(int segment, String line) {
      request = new SegmentRequest(segment, arguments(line), Levels.DEFAULT, calls.size() + 1);
      calls.add(this);
    }

    boolean isSent() {
      return sent != null;
    }

    void answer(Reply answer) {
      sent.receive(answer);
      runTasks();
    }
  }

  private Runnable onSend = () -> {};

  private final ConnectionOrder order =
      new ConnectionOrder(
          (request, receiver) -> {
            calls.get((int) request.connection() - 1).sent = receiver;
            onSend.run();
          },
          new KnownLayout(new SegmentLayout(4)),
          tasks::add);

  /** Commands that are joined by semicolons form a transaction. */
  private static List<byte[]> arguments(String line) {
    return line.contains(";")
        ? TransactionRequests.exec(
            "",
            Access.GROW,
            Arrays.stream(line.split("; ?")).map(each -> Words.of(each.split(" "))).toList())
        : Words.of(line.split(" "));
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private Call submit(int segment, String line) {
    Call call = new Call(segment, line);
    order.submit(call.request, reply -> call.reply = reply);
    return call;
  }

  @ParameterizedTest
  @CsvSource({
    "LRANGE k 0 -1, 0, DEL k, true",
    "LRANGE k 0 -1, 1, DEL k, false",
    "GET k, 0, EVAL s 0, true",
    "GET k, 0, GET k, false",
    "SET k 1, 0, GET k, false",
    "HSET j f v, 1, LPUSH q j, true",
    "HSET j f v, 1, XADD q * f v, true",
    "HSET j f v, 1, ZADD q 1 j, true",
    "HSET j f v, 1, EVALSHA s 1 q, true",
    "HSET j f v, 1, SADD a b; RPUSH q j, true",
    "HSET j f v, 1, SADD a b; PUBLISH c j, true",
    "HSET j f v, 1, HSET a b c; GET c, false",
    "HSET j f v, 1, SADD a b, true",
    "SET k 1, 1, DEL l, true",
    "SET k 1, 1, UNLINK l, true",
    "SET k 1, 1, XACK s g 1-1, true",
    "SET k 1, 1, LREM q 1 j, true",
    "HDEL j f, 1, DEL l, true",
    "SET k 1, 0, DEL l, false",
    "DEL k, 1, DEL l, false",
    "DEL l, 1, SET k 1, false",
    "SADD a b, 1, SADD c d, false",
    "HSET j f v, 0, LPUSH q j, false",
    "HSET j f v, 1, SET k 1, false",
    "ZADD z 1 j, 1, LPUSH q j, true",
    "RPUSH p j, 1, LPUSH q j, false",
    "LPUSH q j, 1, HSET j f v, false",
    "GET k, 1, LPUSH q j, false",
    "EVALSHA s 1 k, 1, EVALSHA s 1 q, false",
    "EVALSHA s 1 k, 1, EVALSHA t 1 q, true",
    "SET a 1; LPUSH p a, 1, SET b 1; LPUSH q b, false",
  })
  void theSecondWaitsForTheReplyToTheFirst(
      String first, int segment, String second, boolean waits) {
    Call earlier = submit(0, first);
    Call later = submit(segment, second);
    assertEquals(waits, !later.isSent());

    earlier.answer(Reply.OK);
    assertTrue(later.isSent());
  }

  @Test
  void jobsAreStoredInParallelAndThenPushedTogether() {
    List<Call> stores = new ArrayList<>();
    List<Call> pushes = new ArrayList<>();
    for (int job = 1; job <= 3; job++) {
      stores.add(submit(job, "HSET j f v"));
      pushes.add(submit(0, "LPUSH q j"));
    }
    assertTrue(stores.stream().allMatch(Call::isSent));

    stores.reversed().forEach(store -> store.answer(Reply.OK));
    assertTrue(pushes.stream().allMatch(Call::isSent));
  }

  @Test
  void aWriteDoesNotWaitForTheCommitThatAnEvaluatedReadAwaits() {
    Call read = submit(0, "GET k");
    Call write = submit(0, "SET j 1");
    assertFalse(write.isSent());
    read.sent.evaluated();
    runTasks();
    assertTrue(write.isSent());
  }

  @Test
  void aWriteWaitsUntilARepeatableReadIsFinal() {
    Call read = new Call(0, "GET k");
    List<Runnable> finishers = new ArrayList<>();
    order.submitRepeatable(read.request, reply -> {}, finishers::add);
    Call write = submit(0, "DEL k");
    read.sent.evaluated();
    read.answer(Reply.NIL);
    assertFalse(write.isSent());
    finishers.forEach(Runnable::run);
    runTasks();
    assertTrue(write.isSent());
  }

  @Test
  void aPipelineForASegmentWithoutAPrimaryFailsAfterOneTimeout() {
    Call read = submit(0, "GET k");
    List<Call> held = List.of(submit(0, "SET k 1"), submit(0, "GET k"), submit(0, "SET k 2"));
    Call elsewhere = submit(1, "LPUSH q j");

    read.answer(DOWN);
    held.forEach(call -> assertEquals(DOWN, call.reply));
    assertTrue(held.stream().noneMatch(Call::isSent));
    assertRefused(elsewhere);
  }

  @ParameterizedTest
  @CsvSource({"CLUSTERDOWN", "TRYAGAIN"})
  void requestsThatWaitForAnotherSegmentShareTheFailureOfTheirOwn(ErrorCode code) {
    Reply failure = Reply.failure(code, "timed out");
    Call first = submit(0, "XADD s * f v");
    Call push = submit(1, "LPUSH q j");
    Call second = submit(0, "XADD s * f v");
    Call lastPush = submit(1, "LPUSH q j");

    first.answer(failure);
    assertEquals(failure, second.reply);
    assertFalse(second.isSent());
    assertRefused(push);
    assertRefused(lastPush);
  }

  private static void assertRefused(Call call) {
    assertFalse(call.isSent());
    assertEquals(FailedWrites.REFUSAL, call.reply);
  }

  @ParameterizedTest
  @CsvSource({
    "UNKNOWN, true",
    "CLUSTERDOWN, true",
    "TRYAGAIN, true",
    "BUSY, true",
    "WRONGTYPE, false",
    "OOM, false"
  })
  void theWritesThatWaitedForAFailedOneAreRefused(ErrorCode code, boolean refused) {
    Call store = submit(0, "HSET j f v");
    Call push = submit(1, "LPUSH q j");
    Call behindPush = submit(1, "EXPIRE q 9");
    Call read = submit(1, "LLEN q");

    store.answer(Reply.failure(code, "no"));
    Call late = submit(2, "DEL l");

    for (Call call : List.of(push, behindPush, late)) {
      assertEquals(refused ? FailedWrites.REFUSAL : null, call.reply);
      assertFalse(refused && call.isSent());
    }
    assertTrue(read.isSent());
  }

  @Test
  void aFailedWriteStopsOnlyItsSegmentAndOnlyItsPipeline() {
    submit(0, "SET a 1").answer(DOWN);

    assertRefused(submit(0, "SET b 1"));
    assertTrue(submit(1, "SET c 1").isSent());

    order.losses().clear();
    assertTrue(submit(0, "SET b 1").isSent());
  }

  @Test
  void withStrictOrderingAFailedWriteStopsAllOthers() {
    order.setOrdering(Ordering.STRICT);
    submit(0, "SET a 1").answer(DOWN);

    assertRefused(submit(1, "SET c 1"));
    assertTrue(submit(1, "GET c").isSent());
  }

  @Test
  void aFailedReadStopsNoWriteElsewhere() {
    submit(0, "GET a").answer(DOWN);

    assertTrue(submit(1, "LPUSH q j").isSent());
  }

  @Property(tries = 300)
  void aRequestIsSentExactlyWhenNoRuleHoldsItBack(@ForAll long seed) {
    new ConnectionOrderTest().playRandomly(new Random(seed));
  }

  private void playRandomly(Random random) {
    List<String> lines = List.of("GET k", "SET k 1", "LPUSH q j", "XADD q * f v");
    List<Call> seen = new ArrayList<>();
    onSend =
        () -> {
          Call sent =
              calls.stream()
                  .filter(call -> call.isSent() && !seen.contains(call))
                  .findFirst()
                  .orElseThrow();
          assertFalse(isHeldBack(sent), "sent too early");
          seen.add(sent);
        };
    for (int step = 0; step < 80; step++) {
      List<Call> inFlight =
          calls.stream().filter(call -> call.isSent() && call.reply == null).toList();
      if (inFlight.isEmpty() || random.nextInt(5) < 3) {
        submit(random.nextInt(3), lines.get(random.nextInt(lines.size())));
      } else {
        inFlight.get(random.nextInt(inFlight.size())).answer(Reply.OK);
      }
      calls.forEach(call -> assertTrue(call.isSent() || isHeldBack(call), "held for no reason"));
    }
  }

  private boolean isHeldBack(Call call) {
    String name = call.request.command().name();
    return calls.subList(0, calls.indexOf(call)).stream()
        .filter(earlier -> earlier.reply == null)
        .anyMatch(earlier ->
            earlier.request.segment() == call.request.segment()
                ? !earlier.isSent() || (!earlier.request.mayWrite() && call.request.mayWrite())
                : earlier.request.mayWrite()
                    && !earlier.request.command().name().equals(name)
                    && (name.equals("lpush") || name.equals("xadd")));
  }
}
