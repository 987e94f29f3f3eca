package io.starling.node.replication.throttle;

import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.TreeMap;

/**
 * Paces a loop's incoming and outgoing copies by the node's {@link MoveBucket}. A frame is paid for
 * when it is sent or acknowledged, also on credit; the acknowledgement that calls for the next one
 * is held back until the debt is paid. So both ends slow the same stream, and each of them alone
 * can.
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

  private final long heldNanosMax;
  private final ArrayDeque<Held> line = new ArrayDeque<>();

  /** How many streams are on their way to whom. */
  private final TreeMap<NodeId, Integer> shipping = new TreeMap<>();

  /** Who has said that others are on their way to it, and until when it is left alone. */
  private final TreeMap<NodeId, Long> busyUntilNanos = new TreeMap<>();

  private MoveBucket bucket = new MoveBucket();

  private record Held(Runnable step, long untilNanos) {}

  /**
   * @param heldNanosMax how long anything is held back, at most: a part of what a synchronisation
   *     waits for an answer
   */
  public MoveBudget(long heldNanosMax, long nowNanos) {
    this.heldNanosMax = heldNanosMax;
    bucket.fill(nowNanos);
  }

  /** From now on, pays from a bucket that other loops use too. */
  public void share(MoveBucket shared) {
    bucket = shared;
  }

  /** From now on so much; infinite is no limit. */
  public void limit(double bytesPerSecondMax, long nowNanos) {
    bucket.fill(nowNanos);
    bucket.limit(bytesPerSecondMax, Double.POSITIVE_INFINITY);
  }

  /** How long a frame may be: a loop does nothing else while it makes one, or takes one in. */
  public int frameBytesMax() {
    return bucket.frameBytesMax();
  }

  /** A frame was sent, or has come; of so many bytes uncompressed, for these make the work. */
  public void spend(long bytes, long nowNanos) {
    bucket.fill(nowNanos);
    bucket.spend(bytes);
  }

  /**
   * Acknowledges a received frame in turn, and pays for it then. If frames were paid on arrival,
   * all waiting acknowledgements would go at once, and bring a burst of frames.
   */
  public void acknowledge(long frameBytes, Runnable send, long nowNanos) {
    goOn(
        () -> {
          bucket.spend(frameBytes);
          send.run();
        },
        nowNanos);
  }

  /** Goes on with a stream: now if nothing is owed and nobody waits, otherwise in turn. */
  public void goOn(Runnable step, long nowNanos) {
    bucket.fill(nowNanos);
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
    return isPaid() && hasTurn(to, small);
  }

  /** Whether the node can take another stream, whatever is owed. */
  public boolean hasTurn(NodeId to, boolean small) {
    return small
        || (shipping.getOrDefault(to, 0) < SHIPPING_MAX && !busyUntilNanos.containsKey(to));
  }

  /** A node takes no stream for a while: as many as it takes at a time are on their way to it. */
  public void busy(NodeId node, long untilNanos) {
    busyUntilNanos.put(node, untilNanos);
  }

  /** Another stream to a node has begun, and is not small. */
  public void begun(NodeId to) {
    shipping.merge(to, 1, Integer::sum);
  }

  /**
   * Whether a stream that another node asks for may begin. Held acknowledgements go out in the end
   * whatever is owed, so only refusing streams keeps many of them within a low limit.
   */
  public boolean mayAccept() {
    return bucket.owedSeconds() * 1e9 < heldNanosMax;
  }

  /** A node has received all of a stream that had begun, or the stream is over. */
  public void shipped(NodeId to) {
    shipping.computeIfPresent(to, (node, count) -> count == 1 ? null : count - 1);
  }

  /** Lets time pass. */
  public void tick(long nowNanos) {
    bucket.fill(nowNanos);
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
    return bucket.owedSeconds() == 0;
  }

  /** Bytes of frames that were paid from the bucket. */
  public long spentBytes() {
    return bucket.copiedBytes();
  }
}
