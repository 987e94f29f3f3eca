package io.starling.node.command.paged;

import org.jspecify.annotations.Nullable;

/** The pages of one value that a command has read or changed, by number. */
final class PageSlots {
  private static final int BUCKETS_MIN = 16;
  private static final @Nullable Slot[] NONE = new Slot[1];

  static final class Slot {
    final int page;
    int storedLength;
    int countedLength;
    byte @Nullable [] bytes;
    private boolean dirty;
    private @Nullable Slot nextInBucket;
    private @Nullable Slot nextDirty;

    private Slot(int page, int storedLength) {
      this.page = page;
      this.storedLength = storedLength;
    }
  }

  private @Nullable Slot[] buckets = NONE;
  private int count;
  private @Nullable Slot firstDirty;
  private @Nullable Slot lastDirty;

  @Nullable Slot find(int page) {
    Slot slot = buckets[bucketOf(page)];
    while (slot != null && slot.page != page) {
      slot = slot.nextInBucket;
    }
    return slot;
  }

  /** Adds a page that has no slot yet. */
  Slot add(int page, int storedLength) {
    if (++count == buckets.length) {
      grow();
    }
    Slot slot = new Slot(page, storedLength);
    link(slot);
    return slot;
  }

  void markDirty(Slot slot) {
    if (slot.dirty) {
      return;
    }
    slot.dirty = true;
    if (lastDirty == null) {
      firstDirty = slot;
    } else {
      lastDirty.nextDirty = slot;
    }
    lastDirty = slot;
  }

  boolean hasDirty() {
    return firstDirty != null;
  }

  /** The slot that was marked first, which is clean from now on; null if none is dirty. */
  @Nullable Slot takeDirty() {
    Slot slot = firstDirty;
    if (slot != null) {
      firstDirty = slot.nextDirty;
      lastDirty = firstDirty == null ? null : lastDirty;
      slot.nextDirty = null;
      slot.dirty = false;
    }
    return slot;
  }

  private void grow() {
    @Nullable Slot[] old = buckets;
    buckets = new Slot[Math.max(BUCKETS_MIN, 2 * old.length)];
    for (Slot first : old) {
      for (Slot slot = first; slot != null; ) {
        Slot next = slot.nextInBucket;
        link(slot);
        slot = next;
      }
    }
  }

  private void link(Slot slot) {
    int bucket = bucketOf(slot.page);
    slot.nextInBucket = buckets[bucket];
    buckets[bucket] = slot;
  }

  /** Folds the high bits in, for pages that are a power of two apart. */
  private int bucketOf(int page) {
    return (page ^ page >>> 7 ^ page >>> 15) & (buckets.length - 1);
  }
}
