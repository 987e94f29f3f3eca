package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.NestedCommands;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands pay for their calculations, which a transaction or script can repeat many times. */
class WorkChargeTest {
  private final FakeSegment segment = new FakeSegment(1);

  @ParameterizedTest
  @ValueSource(
      strings = {"hscan h 0 match", "sscan s 0 match", "zscan z 0 match", "scan 0 match", "keys"})
  void patternsPayForTheirSteps(String command) {
    String name = "a".repeat(2_000);
    segment.evaluate("hset", "h", name, "1");
    segment.evaluate("sadd", "s", name);
    segment.evaluate("zadd", "z", "1", name);
    segment.evaluate("set", name, "1");
    segment.use(
        new CommandServices() {
          @Override
          public KnownLayout layouts() {
            return new KnownLayout(new SegmentLayout(1));
          }
        });
    assertTrue(workOf(command + " *" + "a".repeat(1_000) + "b") > 20_000);
    assertTrue(workOf(command + " b*") < 1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"incrbyfloat k", "hincrbyfloat k f", "blpop k", "bzpopmin k"})
  void floatsPayForTheirMagnitude(String command) {
    assertTrue(workOf(command + " 1.5") < 100);
    assertTrue(workOf(command + " 1e-4900") > 5_000);
  }

  @Test
  void aLongMalformedFloatIsRefusedWithoutBacktracking() {
    String text = "1".repeat(5_000) + "x";
    assertTimeoutPreemptively(
        Duration.ofSeconds(10),
        () -> {
          for (int i = 0; i < 2_000; i++) {
            assertInstanceOf(Reply.Failure.class, segment.evaluate("incrbyfloat", "k", text));
          }
        });
  }

  @Test
  void aDifferencePaysForEachLookupOfALongMember() {
    segment.evaluate("sadd", "a", "a".repeat(100_000));
    segment.evaluate("sadd", "b", "b".repeat(20_000));
    assertTrue(workOf("sdiff a" + " b".repeat(100)) > 50_000);
  }

  private long workOf(String line) {
    List<byte[]> arguments = Words.of(line.split(" ", -1));
    Command command = Objects.requireNonNull(NestedCommands.EVALUATOR.resolve(arguments));
    long before = segment.work();
    Reply reply = NestedCommands.EVALUATOR.evaluate(segment, command, arguments);
    assertFalse(reply instanceof Reply.Failure, reply::toString);
    return segment.work() - before;
  }
}
