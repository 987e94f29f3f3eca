package io.starling.node.loop;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.SegmentMetrics;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Records latency and errors by segment, for one event loop.
 *
 * <p>Every error is counted. Timing costs a clock read, so only the first requests of each short
 * window are all timed. The rest are sampled at random and weighted, which keeps the histogram
 * unbiased.
 */
final class SegmentTimer {
  /** Windows of about 17 ms. */
  private static final int WINDOW_SHIFT = 24;

  private static final int TIMED_PER_WINDOW = 16;
  private static final int SAMPLE_ONE_IN = 32;
  private static final int BUSY_SAMPLE_ONE_IN = 512;
  private static final Set<ErrorCode> REFUSALS =
      EnumSet.of(
          ErrorCode.TRYAGAIN,
          ErrorCode.CLUSTERDOWN,
          ErrorCode.OOM,
          ErrorCode.DISKFULL,
          ErrorCode.NOREPLICAS,
          ErrorCode.BUSY);

  private final SplittableRandom random = new SplittableRandom(0);
  private final SegmentMetrics metrics;
  private final LongSupplier nanoClock;
  private long window = Long.MIN_VALUE;
  private int timed;

  SegmentTimer(SegmentMetrics metrics, LongSupplier nanoClock) {
    this.metrics = metrics;
    this.nanoClock = nanoClock;
  }

  /** Returns a receiver that records the reply and passes it on. */
  ReplyReceiver observe(int segment, ReplyReceiver receiver, long startNanos) {
    return new Observer(receiver, segment, weight(startNanos), startNanos);
  }

  /** Records a request that has just been answered. */
  void observe(int segment, Reply reply, long startNanos) {
    record(segment, reply, weight(startNanos), startNanos);
  }

  private void record(int segment, Reply reply, int weight, long startNanos) {
    if (weight > 0) {
      metrics.of(segment).latency().record(nanoClock.getAsLong() - startNanos, weight);
    }
    if (reply instanceof Reply.Failure failure) {
      countError(segment, failure.code());
    }
  }

  /** How many requests this one stands for; 0 if it is not timed. */
  private int weight(long nowNanos) {
    if (nowNanos >> WINDOW_SHIFT > window) {
      window = nowNanos >> WINDOW_SHIFT;
      timed = 0;
    }
    if (timed < TIMED_PER_WINDOW) {
      timed++;
      return 1;
    }
    int oneIn = timed < 2 * TIMED_PER_WINDOW ? SAMPLE_ONE_IN : BUSY_SAMPLE_ONE_IN;
    if ((random.nextInt() & (oneIn - 1)) != 0) { // Both rates are powers of two.
      return 0;
    }
    timed++;
    return oneIn;
  }

  private void countError(int segment, ErrorCode code) {
    SegmentMetrics.Counters counters = metrics.of(segment);
    counters.errors().increment();
    if (REFUSALS.contains(code)) {
      counters.refusals().increment();
    }
  }

  private final class Observer implements ReplyReceiver {
    private final ReplyReceiver receiver;
    private final int segment;
    private final int weight;
    private final long startNanos;

    Observer(ReplyReceiver receiver, int segment, int weight, long startNanos) {
      this.receiver = receiver;
      this.segment = segment;
      this.weight = weight;
      this.startNanos = startNanos;
    }

    @Override
    public void receive(Reply reply) {
      record(segment, reply, weight, startNanos);
      receiver.receive(reply);
    }

    @Override
    public void took(long nanos) {
      receiver.took(nanos);
    }

    @Override
    public void evaluated() {
      receiver.evaluated();
    }

    @Override
    public long connection() {
      return receiver.connection();
    }

    @Override
    public long position() {
      return receiver.position();
    }

    @Override
    public int lossesKnown() {
      return receiver.lossesKnown();
    }

    @Override
    public boolean reserve(long replyBytes) {
      return receiver.reserve(replyBytes);
    }
  }
}
