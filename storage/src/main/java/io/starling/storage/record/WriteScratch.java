package io.starling.storage.record;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The views that applying a write needs. All stores of a loop share them, so they stay in the
 * processor's cache.
 */
public final class WriteScratch {
  private static final int KEPT_MAX = 64;

  private final EntryRecord record = new EntryRecord();
  private @Nullable Lookup[] lookups = new Lookup[1];

  public EntryRecord record() {
    return record;
  }

  /** The lookup for the entry with this index; the same object until {@link #release}. */
  public Lookup lookup(int index) {
    if (index >= lookups.length) {
      lookups = Arrays.copyOf(lookups, 2 * index);
    }
    Lookup lookup = lookups[index];
    if (lookup == null) {
      lookup = new Lookup();
      lookups[index] = lookup;
    }
    return lookup;
  }

  /** Ends a write of so many entries, whose bytes the views must not keep on the heap. */
  public void release(int entries) {
    if (lookups.length > KEPT_MAX) {
      lookups = Arrays.copyOf(lookups, KEPT_MAX);
    }
    record.keyBytes = EntryView.NO_BYTES;
    for (int i = Math.min(entries, lookups.length) - 1; i >= 0; i--) {
      Lookup used = lookups[i];
      if (used != null) {
        used.keyBytes = EntryView.NO_BYTES;
      }
    }
  }
}
