package io.starling.node.keyspace;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import org.jspecify.annotations.Nullable;

/** The entries of a {@link CommandView} by stored key, without expiry, locks or events. */
public final class StoredEntries {
  private final Overlay entries;

  StoredEntries(Overlay entries) {
    this.entries = entries;
  }

  /** The reply will wait for the commit of what this reads. */
  public @Nullable Entry get(Key stored) {
    entries.touch(stored);
    return entries.get(stored);
  }

  byte @Nullable [] value(Key stored) {
    Entry entry = get(stored);
    return entry == null ? null : entry.value();
  }

  public @Nullable EntryHeader header(Key stored) {
    entries.touch(stored);
    return entries.header(stored);
  }

  /** The length of a value as clients see it. */
  public int valueLength(Key stored, EntryHeader header) {
    return entries.valueLength(stored, header);
  }

  /** A part of the value of an entry that exists. */
  public byte[] range(Key stored, int from, int to) {
    return entries.range(stored, from, to);
  }

  /**
   * Shows this view changes as if they were queued, also those added to the set later. Its own
   * changes must then be discarded.
   */
  public void assume(ChangeSet changes) {
    entries.assume(changes);
  }

  /** Frees no pages. */
  public void put(Key stored, Change change) {
    entries.put(stored, change);
  }

  public void putSystem(Key stored, byte[] value) {
    put(stored, Change.system(value));
  }

  public void remove(Key stored) {
    put(stored, Change.REMOVAL);
  }

  /** Queues pages that no head names any more for freeing. */
  public void free(PageExtent pages) {
    new GarbageStack(entries).push(pages);
  }

  /** The copy, which lacks the changes that are still queued. */
  public SegmentCopy copy() {
    return entries.copy();
  }

  public DatabaseMap databases() {
    return entries.databases();
  }

  public void putLayout(SegmentLayout layout) {
    entries.putDatabases(entries.databases().with(layout));
  }

  public boolean hasStagedValues() {
    return entries.tally(DatabaseMap.STAGING_SPACE).keys() > 0;
  }
}
