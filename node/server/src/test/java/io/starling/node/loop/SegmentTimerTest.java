package io.starling.node.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.SegmentMetrics;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import org.junit.jupiter.api.Test;

class SegmentTimerTest {
  private static final Reply SUCCESS = new Reply.Number(1);

  private long nowNanos;
  private int clockReads;
  private int replies;
  private final SegmentMetrics metrics = new SegmentMetrics();
  private final SegmentTimer timer =
      new SegmentTimer(
          metrics,
          () -> {
            clockReads++;
            return nowNanos;
          });

  private void request(int segment, long nanos, Reply reply) {
    ReplyReceiver receiver = timer.observe(segment, answer -> replies++, nowNanos);
    nowNanos += nanos;
    receiver.receive(reply);
  }

  @Test
  void timesEveryRequestUnderLightLoad() {
    for (int i = 0; i < 100; i++) {
      request(16_383, 2_000_000, SUCCESS);
    }
    assertEquals(100, metrics.of(16_383).requests());
    assertEquals(200_000_000, metrics.of(16_383).latency().totalNanos());
  }

  @Test
  void samplesLatencyWithoutBiasAndCountsEveryErrorUnderHeavyLoad() {
    for (int i = 0; i < 3_000_000; i++) {
      request(0, 1_000, SUCCESS);
      request(1, 3_000, Reply.failure(i % 4 == 0 ? ErrorCode.BUSY : ErrorCode.ERR, "no"));
    }
    assertEquals(6_000_000, replies);
    assertTrue(clockReads < replies / 100, clockReads + " clock reads");
    assertEquals(3_000_000, (double) metrics.of(0).latency().count(0), 180_000);
    assertEquals(3_000_000, (double) metrics.of(1).latency().count(1), 180_000);
    assertEquals(0, metrics.of(0).errors().count());
    assertEquals(3_000_000, metrics.of(1).errors().count());
    assertEquals(750_000, metrics.of(1).refusals().count());
  }
}
