package io.starling.node.client.reply;

import io.starling.node.client.stats.CommandRecorder;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RequestLimits;
import io.starling.node.resp.RespVersion;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import org.jspecify.annotations.Nullable;

/** The places of the replies to a {@link RequestRun} among those of their connection. */
public final class PendingRun extends Place implements RunReceiver {
  private final ReplyStream stream;
  private final RequestRun run;
  private final RespVersion version;
  private final long arrivedNanos;
  private final long firstSequence;
  private long answered;

  /** The replies that are counted as queued output, because an earlier one is missing. */
  private long queued;

  private int written;

  /** Null until a request is timed. */
  private long @Nullable [] ownNanos;

  PendingRun(
      ReplyStream stream,
      RequestRun run,
      RespVersion version,
      long arrivedNanos,
      long firstSequence) {
    this.stream = stream;
    this.run = run;
    this.version = version;
    this.arrivedNanos = arrivedNanos;
    this.firstSequence = firstSequence;
  }

  @Override
  public void receive(long more) {
    if ((answered & more) != 0) {
      throw new IllegalStateException(
          "requests answered twice: " + Long.toBinaryString(answered & more));
    }
    answered |= more;
    stream.answered(this);
  }

  @Override
  public void took(int index, long nanos) {
    if (ownNanos == null) {
      ownNanos = new long[run.size()];
    }
    ownNanos[index] += nanos;
  }

  @Override
  public long connection() {
    return stream.connection();
  }

  @Override
  public boolean reserve(int index, long replyBytes) {
    return stream.reservations().reserve(firstSequence + index, replyBytes);
  }

  RequestRun run() {
    return run;
  }

  RespVersion version() {
    return version;
  }

  long sequence(int index) {
    return firstSequence + index;
  }

  /** About how many keys each request names. */
  int keyCount() {
    return Math.max(1, run.argumentCount() / 2);
  }

  /** The memory of each request, on average. */
  int requestBytes() {
    return run.length() / run.size() + run.argumentCount() * RequestLimits.ARGUMENT_OVERHEAD_BYTES;
  }

  /** The index of the first reply that is not written. */
  int written() {
    return written;
  }

  /** The index of the first request that is not answered. */
  int ready() {
    return Long.numberOfTrailingZeros(~answered);
  }

  /** Counts the replies that must wait and were not counted before; returns their bytes. */
  long queue() {
    long added = answered & ~queued & ~below(written);
    queued |= added;
    return bytesOf(added);
  }

  /** The bytes that {@link #queue} counted for the replies that can be written now. */
  long dequeue() {
    long removed = queued & below(ready());
    queued &= ~removed;
    return bytesOf(removed);
  }

  private static long below(int index) {
    return index == Long.SIZE ? -1L : (1L << index) - 1;
  }

  private long bytesOf(long replies) {
    long bytes = 0;
    for (long left = replies; left != 0; left &= left - 1) {
      bytes +=
          ReplyOutput.unreadBytesOf(
              ReplyWriter.sizeOf(run.reply(Long.numberOfTrailingZeros(left))));
    }
    return bytes;
  }

  /** The replies up to an index are written, or about to be. */
  void recordWritten(int end, CommandRecorder recorder) {
    if (ownNanos == null) {
      recorder.completed(run, written, end, arrivedNanos);
    } else {
      for (int i = written; i < end; i++) {
        recorder.completed(
            run.command(), run.arguments(i), run.reply(i), arrivedNanos, ownNanos[i]);
      }
    }
    run.releaseReplies(below(end) & -1L << written);
    written = end;
  }

  /** The connection is gone, but requests that still wait keep the run on the heap. */
  void discardReplies() {
    run.releaseReplies(answered);
  }

  @Override
  void recordIn(CommandRecorder recorder) {
    for (; written < run.size(); written++) {
      recorder.completed(
          run.command(),
          run.arguments(written),
          (answered >>> written & 1) == 0 ? null : run.reply(written),
          arrivedNanos,
          ownNanos == null ? 0 : ownNanos[written]);
    }
    discardReplies();
  }
}
