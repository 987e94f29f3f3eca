package io.starling.node.keyspace;

import io.starling.antientropy.copy.ScanCost;
import io.starling.node.command.paged.PageExtent;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.Garbage;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.EntrySize;

/**
 * The page files of removed values. The stack is kept in system entries and changes in the same
 * write as the heads and pages, so any primary can go on where another one stopped.
 */
record GarbageStack(Overlay entries) {
  private static final int BATCH_PAGES_MAX = 1024;

  /** Freed space is zeroed, which takes time. */
  private static final long BATCH_BYTES_MAX = 16L << 20;

  /** Writes an empty stack if there is none, so that the first removal needs no new entry. */
  void create() {
    if (entries.header(StoredKeys.GARBAGE) == null) {
      setTop(Garbage.NONE);
    }
  }

  void push(PageExtent pages) {
    Garbage top = top();
    if (!top.isEmpty()) {
      entries.put(StoredKeys.buriedGarbage(top.depth()), Change.system(top.encode()));
    }
    setTop(
        new Garbage(
            top.depth() + 1, pages.file(), pages.lastPage(), top.bytes() + pages.memoryBytes()));
  }

  /** Removes one batch of pages, and returns the {@link ScanCost}; 0 if the stack is empty. */
  long freeBatch() {
    Garbage top = top();
    long cost = 0;
    long freed = 0;
    for (int i = 0; i < BATCH_PAGES_MAX && freed < BATCH_BYTES_MAX && !top.isEmpty(); i++) {
      Key key = StoredKeys.page(top.file(), top.lastPage());
      EntryHeader page = entries.header(key);
      long bytes = 0;
      cost += ScanCost.ofVisit(key);
      if (page != null) {
        entries.put(key, Change.REMOVAL);
        cost += ScanCost.ofRemoval(key, page);
        bytes = EntrySize.of(key, page);
      }
      freed += bytes;
      top =
          top.lastPage() > 1
              ? new Garbage(top.depth(), top.file(), top.lastPage() - 1, top.bytes() - bytes)
              : takeBelow(top);
    }
    if (cost > 0) {
      setTop(top);
    }
    return cost;
  }

  private Garbage takeBelow(Garbage top) {
    Key key = StoredKeys.buriedGarbage(top.depth() - 1);
    Entry below = entries.get(key);
    if (below == null) {
      return Garbage.NONE;
    }
    entries.put(key, Change.REMOVAL);
    return Garbage.decode(below.value());
  }

  private Garbage top() {
    entries.touch(StoredKeys.GARBAGE);
    Entry top = entries.get(StoredKeys.GARBAGE);
    return top == null ? Garbage.NONE : Garbage.decode(top.value());
  }

  private void setTop(Garbage top) {
    entries.put(StoredKeys.GARBAGE, Change.system(top.encode()));
  }
}
