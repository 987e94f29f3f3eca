package io.starling.node.tracking;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends invalidations a second time, one to two periods later. Some clients, such as Lettuce, store
 * a reply on another thread than the one that invalidates. They miss an invalidation that closely
 * follows the reply, and the key is then no longer tracked.
 */
public final class LateRepeats {
  public static final Duration PERIOD = Duration.ofMillis(500);

  /** More than this in one period is replaced by the invalidation of all keys. */
  private static final long BYTES_MAX = 1 << 20;

  private List<Invalidation> older = new ArrayList<>();
  private List<Invalidation> newer = new ArrayList<>();
  private long newerBytes;

  void add(Invalidation invalidation) {
    newerBytes += invalidation.bytes();
    if (newerBytes > BYTES_MAX) {
      newer.clear();
      newer.add(Invalidation.ALL);
    } else {
      newer.add(invalidation);
    }
  }

  public boolean isEmpty() {
    return older.isEmpty() && newer.isEmpty();
  }

  /** Ends a period, and returns what is due. */
  public List<Invalidation> takeDue() {
    List<Invalidation> due = older;
    older = newer;
    newer = new ArrayList<>();
    newerBytes = 0;
    return due;
  }

  public void clear() {
    older.clear();
    newer.clear();
    newerBytes = 0;
  }
}
