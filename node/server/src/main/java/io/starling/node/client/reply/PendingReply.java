package io.starling.node.client.reply;

import io.starling.node.client.limits.ArgumentMemory.Reservation;
import io.starling.node.client.limits.TransferQuota.Permit;
import io.starling.node.client.stats.CommandRecorder;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.resp.RequestDecoder;
import io.starling.node.resp.RespVersion;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place of one reply among those of its connection. It may be answered while its command is
 * dispatched (the fast way: it never waits in the queue) or later, in the connection's event loop.
 */
public final class PendingReply extends Place implements ReplyReceiver {
  /** The answer of a command that has pushed its replies. Nothing is written for it. */
  public static final Reply NONE = new Reply.Aggregate(Reply.Aggregate.Kind.PUSH, List.of());

  private final ReplyStream stream;
  private long arrivedNanos;
  private final long requestBytes;
  private final int keyCount;
  private final long sequence;
  private @Nullable Permit permit;
  private @Nullable Reservation reservation;
  private long ownNanos;
  private boolean blocked;
  private @Nullable Reply reply;
  private RespVersion version = RespVersion.RESP2;
  private boolean queued;
  private boolean muted;

  private @Nullable Command command;
  private @Nullable List<byte[]> arguments;

  /**
   * @param arrivedNanos when the request arrived, on a monotonic clock
   * @param requestBytes memory of the request
   * @param keyCount about how many keys it names; at least 1
   */
  public PendingReply(ReplyStream stream, long arrivedNanos, long requestBytes, int keyCount) {
    this.keyCount = keyCount;
    this.sequence = stream.nextSequence();
    this.stream = stream;
    this.arrivedNanos = arrivedNanos;
    this.requestBytes = requestBytes;
  }

  @Override
  public void receive(Reply answer) {
    if (reply != null) {
      throw new IllegalStateException("request answered twice: " + reply + " and " + answer);
    }
    reply = answer;
    if (permit != null || reservation != null) {
      release();
    }
    if (queued) {
      stream.answered(this);
    }
  }

  @Override
  public void took(long nanos) {
    ownNanos += nanos;
  }

  @Override
  public long connection() {
    return stream.connection();
  }

  @Override
  public boolean reserve(long replyBytes) {
    Permit held = permit;
    if (replyBytes < 0 && held != null) {
      held.release();
    }
    return stream.reservations().reserve(sequence, replyBytes);
  }

  /** Keeps the permit of a large request until it is answered. */
  public void hold(@Nullable Permit requestPermit) {
    permit = requestPermit;
    if (permit != null) {
      permit.awaitServer();
    }
  }

  /** Keeps the memory of a large request until it is answered. */
  public void hold(Reservation arguments) {
    reservation = arguments;
    if (reply != null) {
      release();
    }
  }

  /** It may be blocked for any time, so its arguments now count among the connection's buffers. */
  void restart(long nowNanos) {
    arrivedNanos = nowNanos;
    stream.unreserve(reservedBytes());
    blocked = true;
    release();
  }

  /** Ends the permit and the reservation. */
  void release() {
    if (permit != null) {
      permit.release();
      permit = null;
    }
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
  }

  /** The part of {@link #requestBytes} for which memory was reserved. */
  long reservedBytes() {
    return requestBytes > RequestDecoder.FREE_BYTES && !blocked ? requestBytes : 0;
  }

  int keyCount() {
    return keyCount;
  }

  long sequence() {
    return sequence;
  }

  /** The answer; null before it came. */
  public @Nullable Reply reply() {
    return reply;
  }

  /** Names the command for the statistics. It counts as rejected unless {@link #accept} follows. */
  public void identify(Command known) {
    command = known;
  }

  boolean mayWrite() {
    return command != null
        && (command.is(CommandFlag.WRITE) || command.isWritingScript() || command.has(Trait.EXEC));
  }

  /** The command has passed the connection's checks. */
  public void accept(List<byte[]> request) {
    arguments = request;
  }

  @Override
  void recordIn(CommandRecorder recorder) {
    recorder.completed(command, arguments, reply, arrivedNanos, ownNanos);
  }

  /** The CPU time of its evaluations so far. */
  public long ownNanos() {
    return ownNanos;
  }

  public long requestBytes() {
    return requestBytes;
  }

  @Override
  public boolean mayAnswerLargeArguments() {
    return requestBytes > RequestDecoder.FREE_BYTES;
  }

  RespVersion version() {
    return version;
  }

  /** Fixes the form of the reply: a later HELLO does not change it. */
  public void writeAs(RespVersion form) {
    version = form;
  }

  void enqueue() {
    queued = true;
  }

  void mute() {
    muted = true;
  }

  boolean isSilent() {
    return muted || NONE.equals(reply);
  }
}
