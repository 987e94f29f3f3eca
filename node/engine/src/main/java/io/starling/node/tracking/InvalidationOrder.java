package io.starling.node.tracking;

import io.starling.storage.entry.Key;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Places the invalidations of one connection among its replies. An invalidation can overtake the
 * reply to a read of the old value, which the client would then keep. So it is repeated after the
 * reads of its keys that are in flight.
 *
 * <p>Requests are numbered from 1, and answered in order.
 */
public final class InvalidationOrder {
  private static final int SLOTS = 128;

  /** More than this is replaced by the invalidation of all keys. */
  private static final long HELD_BYTES_MAX = 1 << 20;

  private record Held(Invalidation invalidation, long afterRequest, boolean followsRead) {}

  private final Consumer<Invalidation> output;
  private final LateRepeats repeats;
  private final long[] lastReadByHash = new long[SLOTS];
  private final Queue<Held> held = new ArrayDeque<>();
  private long heldBytes;
  private long lastRead;
  private long lastScript;
  private long lastAnswered;

  /** Nothing was held or answered since {@link #sendEarly}. */
  private boolean sentEarly;

  public InvalidationOrder(Consumer<Invalidation> output, LateRepeats repeats) {
    this.output = output;
    this.repeats = repeats;
  }

  public void noteRead(List<Key> keys, long request) {
    keys.forEach(key -> lastReadByHash[slotOf(key)] = request);
    lastRead = request;
  }

  /** A script may read any key. */
  public void noteScript(long request) {
    lastScript = request;
    lastRead = request;
  }

  /** A request in flight has read keys that were not listed. */
  public void missReads(long request) {
    hold(Invalidation.ALL, request, /* followsRead= */ true);
  }

  /** As in Redis, a client that waits for its own write gets the reply first. */
  public void offer(Invalidation invalidation, long requests, long answered) {
    long lastOfKeys = 0;
    for (Key key : invalidation.keys()) {
      lastOfKeys = Math.max(lastOfKeys, lastReadByHash[slotOf(key)]);
    }
    if (invalidation.cause() == Invalidation.Cause.OWN_WRITE && requests == answered + 1) {
      hold(invalidation, requests, lastOfKeys > answered);
      return;
    }
    output.accept(invalidation);
    long last = invalidation.keys().isEmpty() ? lastRead : Math.max(lastScript, lastOfKeys);
    if (last > answered) {
      hold(invalidation, last, /* followsRead= */ true);
    } else if (invalidation.cause() == Invalidation.Cause.GAP) {
      repeats.add(invalidation);
    }
  }

  private void hold(Invalidation invalidation, long afterRequest, boolean followsRead) {
    sentEarly = false;
    heldBytes += invalidation.bytes();
    held.add(new Held(invalidation, afterRequest, followsRead));
    if (heldBytes > HELD_BYTES_MAX) {
      held.clear();
      heldBytes = 0;
      hold(Invalidation.ALL, Math.max(lastRead, afterRequest), /* followsRead= */ true);
    }
  }

  /** The replies up to this request have been written. */
  public void answered(long request) {
    sentEarly &= request == lastAnswered;
    lastAnswered = request;
    while (!held.isEmpty() && held.element().afterRequest() <= request) {
      Held next = held.remove();
      heldBytes -= next.invalidation().bytes();
      output.accept(next.invalidation());
      if (next.followsRead()) {
        repeats.add(next.invalidation());
      }
    }
  }

  /** Whether the client may need something that is held. */
  public boolean needsEarlyCopy() {
    return !held.isEmpty() && !sentEarly;
  }

  /** Sends copies of all that is held, because a reply takes long. */
  public void sendEarly() {
    sentEarly = true;
    held.forEach(each -> output.accept(each.invalidation()));
  }

  private static int slotOf(Key key) {
    return Math.floorMod(key.placementHash(), SLOTS);
  }
}
