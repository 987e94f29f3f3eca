package io.starling.node.client.limits;

import io.starling.node.transaction.RequestMemory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What clients that are slow may hold of the memory of a node, all together: requests that have not
 * arrived whole, requests in flight, replies that were not read. Any thread.
 *
 * <p>Connections that hold little are not counted, so that most never touch what all share: there
 * are at most {@code maxclients} of them. The arguments of large requests and large replies have
 * budgets of their own.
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
      new TransferQuota(TRANSFER_BYTES_MAX, this::hasRoomForReply);
  private final ArgumentMemory arguments;
  private final RequestMemory largeRequests;

  /** Takes a quarter of the heap for buffers, and three tenths for arguments. */
  public MemoryBudget(long heapBytes, RequestMemory largeRequests) {
    this.bytesMax = heapBytes / 4;
    this.arguments = new ArgumentMemory(heapBytes / 10 * 3);
    this.largeRequests = largeRequests;
  }

  public ArgumentMemory arguments() {
    return arguments;
  }

  /** Where large replies count until they are sent. */
  public RequestMemory largeRequests() {
    return largeRequests;
  }

  /** The bytes of their arguments, evaluations and replies. */
  public long heldByLargeRequests() {
    return arguments.usedBytes() + largeRequests.usedBytes();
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
    arguments.tick();
  }

  private boolean hasRoomForTransfer() {
    return held.get() < bytesMax / 4 * 3;
  }

  /** A large reply that an event loop has made did not queue for its memory. */
  private boolean hasRoomForReply() {
    return hasRoomForTransfer() && largeRequests.usedBytes() <= largeRequests.bytesMax();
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
      boolean _ = hold(0);
      ended = true;
    }
  }
}
