package io.starling.node.replication.throttle;

import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.TreeMap;

/**
 * What a loop may ship in a second for copies on their way, in or out: a bucket of tokens. A frame
 * is paid for when it is sent or acknowledged, also on credit; the acknowledgement that calls for
 * the next one is held back until the debt is paid. So both ends slow the same stream, and each of
 * them alone can.
 *
 * <p>What is held back goes on after a while whatever is owed: a stream that was let begin does not
 * time out, and comes to an end. Nothing that safety waits for is asked here: no merge of an
 * opening, no member that catches up.
 */
public final class MoveBudget {
  /**
   * Streams to one node of which it has not received everything. Its loop takes one frame after the
   * other: more streams would not come sooner, and all else that is sent to it would wait behind
   * their frames, leases and writes of clients included.
   */
  private static final int SHIPPING_MAX = 2;

  /**
   * What a stream costs before its first byte, in bytes: files, trees and agreement take about as
   * long as that many bytes on their way. Many small copies would be for nothing otherwise.
   */
  private static final int BEGIN_BYTES = 500_000;

  /** Of a second: a beginning holds nothing up for longer, however little may be shipped. */
  private static final double BEGIN_MAX = 0.25;

  /** Of a second: what may be saved up while nothing is shipped. */
  private static final double SAVED_MAX = 0.04;

  private static final int FRAME_BYTES_MIN = 16 << 10;
  private static final int FRAMES_PER_SECOND = 250;

  private final long heldNanosMax;
  private final ArrayDeque<Held> line = new ArrayDeque<>();

  /** How many streams are on their way to whom. */
  private final TreeMap<NodeId, Integer> shipping = new TreeMap<>();

  /** Who has said that others are on their way to it, and until when it is left alone. */
  private final TreeMap<NodeId, Long> busyUntilNanos = new TreeMap<>();

  private double bytesPerSecond = Double.POSITIVE_INFINITY;
  private double saved;
  private long filledAtNanos;
  private long spent;

  private record Held(Runnable step, long untilNanos) {}

  /**
   * @param heldNanosMax how long anything is held back, at most: a part of what a synchronisation
   *     waits for an answer
   */
  public MoveBudget(long heldNanosMax, long nowNanos) {
    this.heldNanosMax = heldNanosMax;
    this.filledAtNanos = nowNanos;
  }

  /** From now on so much; infinite is no limit. */
  public void limit(double bytesPerSecondMax, long nowNanos) {
    fill(nowNanos);
    bytesPerSecond = bytesPerSecondMax;
    if (Double.isInfinite(bytesPerSecondMax)) {
      saved = 0;
    }
  }

  /** How long a frame may be: a loop does nothing else while it makes one, or takes one in. */
  public int frameBytesMax() {
    return (int) Math.max(FRAME_BYTES_MIN, bytesPerSecond / FRAMES_PER_SECOND);
  }

  /** A frame was sent, or has come; of so many bytes uncompressed, for these make the work. */
  public void spend(long bytes, long nowNanos) {
    fill(nowNanos);
    spent += bytes;
    if (!Double.isInfinite(bytesPerSecond)) {
      saved -= bytes;
    }
  }

  /**
   * Acknowledges a received frame in turn, and pays for it then. If frames were paid on arrival,
   * all waiting acknowledgements would go at once, and bring a burst of frames.
   */
  public void acknowledge(long frameBytes, Runnable send, long nowNanos) {
    goOn(
        () -> {
          spend(frameBytes, filledAtNanos);
          send.run();
        },
        nowNanos);
  }

  /** Goes on with a stream: now if nothing is owed and nobody waits, otherwise in turn. */
  public void goOn(Runnable step, long nowNanos) {
    fill(nowNanos);
    if (line.isEmpty() && isPaid()) {
      step.run();
    } else {
      line.addLast(new Held(step, nowNanos + heldNanosMax));
    }
  }

  /**
   * Whether another stream to a node may begin: not while anything is owed.
   *
   * @param small whether it is over with a frame or two, and waits for no other stream
   */
  public boolean mayBegin(NodeId to, boolean small) {
    boolean hasTurn =
        shipping.getOrDefault(to, 0) < SHIPPING_MAX && !busyUntilNanos.containsKey(to);
    return isPaid() && (small || hasTurn);
  }

  /** A node takes no stream for a while: as many as it takes at a time are on their way to it. */
  public void busy(NodeId node, long untilNanos) {
    busyUntilNanos.put(node, untilNanos);
  }

  /** Another stream to a node has begun. */
  public void begun(NodeId to, boolean small) {
    if (!small) {
      shipping.merge(to, 1, Integer::sum);
    }
    if (!Double.isInfinite(bytesPerSecond)) {
      saved -= Math.min(BEGIN_BYTES, BEGIN_MAX * bytesPerSecond);
    }
  }

  /** A node has received all of a stream that had begun, or the stream is over. */
  public void shipped(NodeId to) {
    shipping.computeIfPresent(to, (node, count) -> count == 1 ? null : count - 1);
  }

  /** Lets time pass. */
  public void tick(long nowNanos) {
    fill(nowNanos);
    busyUntilNanos.values().removeIf(until -> nowNanos - until >= 0);
    for (int count = line.size(); count > 0; count--) {
      Held first = line.getFirst();
      if (!isPaid() && nowNanos - first.untilNanos < 0) {
        return;
      }
      line.removeFirst();
      first.step.run();
    }
  }

  private boolean isPaid() {
    return saved >= 0;
  }

  private void fill(long nowNanos) {
    double seconds = (nowNanos - filledAtNanos) / 1e9;
    filledAtNanos = nowNanos;
    if (!Double.isInfinite(bytesPerSecond)) {
      saved = Math.min(saved + seconds * bytesPerSecond, SAVED_MAX * bytesPerSecond);
    }
  }

  /** Bytes of frames since the loop began. */
  public long spentBytes() {
    return spent;
  }
}
