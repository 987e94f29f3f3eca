package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.control.balance.DecisionLog.Entry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DecisionLogTest {
  private final DecisionLog log = new DecisionLog();

  private static Entry entry(int segment) {
    return new Entry(segment, segment, "moves", "");
  }

  @Test
  void whatWasDecidedBeforeARestartGoesBeforeWhatWasDecidedSince() {
    log.add(entry(3));
    log.resume(List.of(entry(1), entry(2)));
    assertEquals(List.of(entry(1), entry(2), entry(3)), log.entries());
    assertEquals(List.of(entry(3)), log.since(0), "only that is not on disk yet");
    assertEquals(List.of(), log.since(log.added()));
  }

  @Test
  void remembersNoMoreThanItsBound() {
    log.resume(IntStream.range(0, 2 * DecisionLog.LENGTH_MAX).mapToObj(i -> entry(i)).toList());
    log.add(entry(-5));
    assertEquals(DecisionLog.LENGTH_MAX, log.entries().size());
    assertEquals(entry(DecisionLog.LENGTH_MAX + 1), log.entries().getFirst());
  }
}
