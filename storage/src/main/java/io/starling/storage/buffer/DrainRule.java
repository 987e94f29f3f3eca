package io.starling.storage.buffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the stores whose changes go to their maps in a round.
 *
 * <p>A few thousand scattered changes touch every page of a map, so a drain costs the disk about
 * the size of the store however many it writes. The rule therefore takes the fullest buffers, and
 * only as many as the allowance requires. Under even load the buffers then spread evenly between
 * empty and twice the share.
 */
final class DrainRule {
  /** A buffer of this many shares is drained even if there is room: few stores get the writes. */
  private static final double SHARES_MAX = 2.4;

  /** Bounds the pause in which the index of a buffer grows. */
  private static final long BUFFER_BYTES_MAX = 256 << 20;

  private static final double GOLDEN_RATIO = 0.6180339887498949;

  private DrainRule() {}

  /**
   * @param stores none of them has sealed changes
   * @param budget the bytes that may stay buffered
   */
  static List<BufferedStore> choose(
      Collection<BufferedStore> stores, BufferAllowance allowance, long budget, long position) {
    List<BufferedStore> chosen = new ArrayList<>();
    List<BufferedStore> waiting = new ArrayList<>();
    long left = 0;
    for (BufferedStore store : stores) {
      if (store.isClean()) {
        continue;
      }
      if (isDue(store, allowance, position)) {
        chosen.add(store);
      } else {
        waiting.add(store);
        left += store.bufferedBytes();
      }
    }
    if (left > budget) {
      waiting.sort(Comparator.comparingDouble(BufferedStore::changedShare));
      while (left > budget) {
        chosen.add(waiting.getLast());
        left -= waiting.removeLast().bufferedBytes();
      }
    }
    return chosen;
  }

  private static boolean isDue(BufferedStore store, BufferAllowance allowance, long position) {
    // Stores that begin together must not all come due together.
    double spread = 0.75 + (store.segment() * GOLDEN_RATIO % 1) / 2;
    return store.changedShare() >= SHARES_MAX * allowance.share()
        || position - store.unappliedPosition() >= spread * (double) allowance.journalBytes()
        || store.bufferedBytes() >= BUFFER_BYTES_MAX
        || store.isStuck()
        || store.outgrowsMap();
  }
}
