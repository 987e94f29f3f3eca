package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LinkTest {
  private static final long MILLI = 1_000_000;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Link.Line line = new Link.Line();
  private final Link link = new Link(line);

  @Test
  void losesAboutAsManyAsItIsTold() {
    link.set(LinkCondition.CLEAR.withLost(0.3));
    int arrived = 0;
    for (int packet = 0; packet < 10_000; packet++) {
      arrived += link.arrivals(100, packet, random).length;
    }
    assertEquals(7_000, arrived, 200);
  }

  @Test
  void keepsTheOrderHoweverMuchTheDelayVaries() {
    link.set(LinkCondition.CLEAR.withDelay(Duration.ofMillis(10), Duration.ofMillis(50)));
    long last = 0;
    for (int packet = 0; packet < 1_000; packet++) {
      long dueAt = link.arrivals(100, packet * MILLI, random)[0];
      assertTrue(dueAt >= last && dueAt >= packet * MILLI + 10 * MILLI);
      last = dueAt;
    }
  }

  @Test
  void letsSomeOvertakeThoseThatWait() {
    link.set(LinkCondition.CLEAR.withDelay(Duration.ofMillis(10), Duration.ZERO).withOvertaking(1));
    assertArrayEquals(new long[] {5}, link.arrivals(100, 5, random));
  }

  @Test
  void sendsNoFasterThanTheLineAndDropsWhatWouldWaitForLong() {
    link.set(LinkCondition.CLEAR.withBytesPerSecond(1_000));
    assertArrayEquals(new long[] {500 * MILLI}, link.arrivals(500, 0, random));
    assertArrayEquals(new long[] {1_500 * MILLI}, link.arrivals(1_000, 0, random));
    assertEquals(0, link.arrivals(1, 0, random).length);
  }

  @Test
  void sharesTheLineWithWhatItsSenderSendsToOthers() {
    Link other = new Link(line);
    link.set(LinkCondition.CLEAR.withBytesPerSecond(1_000));
    other.set(LinkCondition.CLEAR.withBytesPerSecond(1_000));
    assertArrayEquals(new long[] {500 * MILLI}, link.arrivals(500, 0, random));
    assertArrayEquals(new long[] {1_000 * MILLI}, other.arrivals(500, 0, random));
  }

  @Test
  void countsWhatItHasDoneToPacketsAndNothingElse() {
    assertEquals(0, hits(LinkCondition.CLEAR));
    assertEquals(0, hits(LinkCondition.CLEAR.withDamaged(1)), "others damage it");
    assertEquals(3, hits(LinkCondition.CUT));
    assertEquals(3, hits(LinkCondition.CLEAR.withDoubled(1)));
    assertEquals(3, hits(LinkCondition.CLEAR.withDelay(Duration.ofMillis(1), Duration.ZERO)));
  }

  /** One line that is faster than what is sent changes nothing. */
  @Test
  void countsThoseThatWaitForASlowLine() {
    assertEquals(0, hits(LinkCondition.CLEAR.withBytesPerSecond(10_000)));
    assertEquals(1, hits(LinkCondition.CLEAR.withBytesPerSecond(1_000)));
  }

  /** A delay is only there to be overtaken. */
  @Test
  void countsThoseThatOvertakeOthers() {
    LinkCondition late = LinkCondition.CLEAR.withDelay(Duration.ofMillis(10), Duration.ZERO);
    assertEquals(0, hits(late.withOvertaking(1)), "there is nobody to be overtaken");
    link.set(late.withOvertaking(Double.MIN_VALUE));
    assertEquals(1, link.arrivals(100, 0, random).length);
    assertEquals(0, link.hits());
    link.set(late.withOvertaking(1));
    assertArrayEquals(new long[] {5}, link.arrivals(100, 5, random));
    assertEquals(1, link.hits());
  }

  /** Of three packets of 50 B, one after the other within 30 ms. */
  private long hits(LinkCondition condition) {
    Link fresh = new Link(new Link.Line());
    fresh.set(condition);
    for (int packet = 0; packet < 3; packet++) {
      long[] _ = fresh.arrivals(50, packet * 15L * MILLI, random);
    }
    return fresh.hits();
  }
}
