package io.starling.node.client.limits;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What clients that are slow may hold of the memory of a node, all together: requests that have not
 * arrived whole, requests in flight, replies that were not read. Any thread.
 *
 * <p>Connections that hold little are not counted, so that most never touch what all share: there
 * are at most {@code maxclients} of them.
 */
public final class MemoryBudget {
  /** Bytes of a connection that do not count. */
  private static final long FREE_BYTES = 1 << 20;

  private static final long TRANSFER_BYTES_MAX = 8L << 20;

  private final long bytesMax;
  private final AtomicLong held = new AtomicLong();
  private final TransferQuota requests =
      new TransferQuota(TRANSFER_BYTES_MAX, this::hasRoomForTransfer);
  private final TransferQuota replies =
      new TransferQuota(TRANSFER_BYTES_MAX, this::hasRoomForTransfer);

  public MemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** A part of the memory that this process may use at most. */
  public static MemoryBudget ofThisProcess() {
    return new MemoryBudget(Runtime.getRuntime().maxMemory() / 4);
  }

  /** The quota for large requests, from their first bytes until they are answered. */
  public TransferQuota requests() {
    return requests;
  }

  /** The quota for large replies, from before they are read from the store until they are sent. */
  public TransferQuota replies() {
    return replies;
  }

  /** Expires old permits; called once a second. */
  public void tick() {
    requests.tick();
    replies.tick();
  }

  private boolean hasRoomForTransfer() {
    return held.get() < bytesMax / 4 * 3;
  }

  /** Whether input that cannot be processed yet may be buffered; it leaves room for transfers. */
  public boolean hasRoomToReadAhead() {
    return held.get() < bytesMax / 8 * 5;
  }

  /** What one connection holds of it. Belongs to the connection's event loop. */
  public final class Share {
    private long counted;
    private boolean ended;

    /**
     * The connection holds so many bytes now.
     *
     * @return false if that is more than before, and more than there is for all
     */
    public boolean hold(long bytes) {
      long counts = bytes <= FREE_BYTES ? 0 : bytes;
      long more = counts - counted;
      if (more == 0 || ended) {
        return true;
      }
      counted = counts;
      return held.addAndGet(more) <= bytesMax || more < 0;
    }

    /** The connection is gone, and whatever it held will be. */
    public void end() {
      boolean unused = hold(0);
      ended = true;
    }
  }
}
