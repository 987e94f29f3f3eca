package io.starling.node.transaction;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The heap that the large requests of a node share: {@code large-request-memory}. Requests wait for
 * it in the order of their arrival; their connections bound the queue. Any thread.
 */
public final class RequestMemory {
  private record Waiting(long bytes, Runnable granted) {}

  private final long bytesMax;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long usedBytes;

  public RequestMemory(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  public long bytesMax() {
    return bytesMax;
  }

  /**
   * Queues for memory. The caller must hold neither memory nor locks.
   *
   * @param granted runs in any thread, perhaps at once; it should only schedule a task
   */
  public void acquire(long bytes, Runnable granted) {
    if (bytes > bytesMax) {
      throw new IllegalArgumentException(bytes + " bytes exceed the budget of " + bytesMax);
    }
    synchronized (this) {
      waiting.add(new Waiting(bytes, granted));
    }
    grantWaiting();
  }

  /** Takes more for a running request, ahead of the queue, if that needs no wait. */
  public synchronized boolean tryGrow(long bytes) {
    boolean fits = usedBytes + bytes <= bytesMax;
    usedBytes += fits ? bytes : 0;
    return fits;
  }

  /** Counts memory that is in use already, such as a large reply that is not yet sent. */
  public synchronized void add(long bytes) {
    usedBytes += bytes;
  }

  public void release(long bytes) {
    add(-bytes);
    grantWaiting();
  }

  public synchronized long usedBytes() {
    return usedBytes;
  }

  public synchronized int waitingCount() {
    return waiting.size();
  }

  private void grantWaiting() {
    for (Waiting next = takeNext(); next != null; next = takeNext()) {
      next.granted().run();
    }
  }

  private synchronized @Nullable Waiting takeNext() {
    Waiting first = waiting.peek();
    return first != null && tryGrow(first.bytes()) ? waiting.remove() : null;
  }
}
