package io.starling.storage.mapfile;

import java.util.Arrays;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;

/**
 * Fetches the memory that some look-ups are going to need, for all of them at the same time.
 *
 * <p>An entry is in no cache as a rule, and neither is its place in the index: a look-up waits for
 * memory twice, for longer than all else takes. So the places of all keys are read first, then
 * their entries (group prefetching: Chen, Ailamaki, Gibbons, Mowry, "Improving hash join
 * performance through prefetching", ICDE 2004, section 4). Java has no instruction for that but to
 * read, and a processor goes only some hundred instructions past a read that is not done: so
 * addresses are worked out beforehand, and read in a loop that does nothing else.
 *
 * <p>Thread rule: the owner of the maps, who closes none between {@link #add} and {@link #run}.
 */
public final class Prefetch {
  private static final Memory MEMORY = OS.memory();
  private static final int CACHE_LINE = 64;

  /** Of an entry: all of a small one. On a longer one the processor goes ahead by itself. */
  private static final int ENTRY_BYTES = 3 * CACHE_LINE;

  /** The indexes of the open and the sealed changes. */
  private static final int BUFFERS_PER_KEY = 2;

  private final EntryFinder[] finders;
  private final long[] keyHashes;
  private final long[] addresses;
  private final long[] entryAddresses;
  private final long[] bufferAddresses;
  private final long[][] tables;
  private final int[] tableIndexes;

  private int count;
  private int entryCount;
  private int bufferCount;
  private int tableCount;

  /** Keeps the compiler from leaving out what is read only to have it in the cache. */
  @SuppressWarnings("UnusedVariable")
  private int read;

  /**
   * @param keysMax of one run; further ones are passed over
   */
  public Prefetch(int keysMax) {
    finders = new EntryFinder[keysMax];
    keyHashes = new long[keysMax];
    addresses = new long[keysMax];
    entryAddresses = new long[2 * keysMax];
    bufferAddresses = new long[BUFFERS_PER_KEY * keysMax];
    tables = new long[keysMax][];
    tableIndexes = new int[tables.length];
  }

  /** A key is going to be looked for. */
  public void add(EntryFinder finder, long keyHash) {
    if (count < finders.length) {
      finders[count] = finder;
      keyHashes[count++] = keyHash;
    }
  }

  /** The entry at a known chunk is going to be used. */
  public void add(EntryFinder finder, long keyHash, int chunk) {
    if (entryCount < finders.length) {
      addEntry(finder.entryAddress(keyHash, chunk, ENTRY_BYTES));
    }
  }

  private void addEntry(long address) {
    if (address != EntryFinder.NOWHERE) {
      entryAddresses[entryCount++] = address;
    }
  }

  /** Memory off the heap is going to be used; it must not be freed before {@link #run}. */
  public void addAddress(long address) {
    if (bufferCount < bufferAddresses.length) {
      bufferAddresses[bufferCount++] = address;
    }
  }

  /** An element of a table is going to be used; the index must be valid. */
  public void add(long[] table, int index) {
    if (tableCount < tables.length) {
      tables[tableCount] = table;
      tableIndexes[tableCount++] = index;
    }
  }

  /** Fetches for the keys that were added, and forgets them. Changes nothing, and never fails. */
  public void run() {
    findSlots();
    readArrays();
    try {
      readSlots();
      findEntries();
      readEntries();
    } catch (InternalError fileFailed) {
      // The look-up meets that again, and knows of which store it is.
    } finally {
      Arrays.fill(finders, 0, count, null);
      count = 0;
      entryCount = 0;
    }
  }

  /** With hundreds of maps, their finders are not in the cache either. */
  private void findSlots() {
    for (int i = 0; i < count; i++) {
      addresses[i] = finders[i].slotAddress(keyHashes[i]);
    }
  }

  private void readArrays() {
    int sum = 0;
    for (int i = 0; i < tableCount; i++) {
      sum += (int) tables[i][tableIndexes[i]];
    }
    for (int i = 0; i < bufferCount; i++) {
      sum += MEMORY.readByte(bufferAddresses[i]);
    }
    bufferCount = 0;

    read += sum;
    Arrays.fill(tables, 0, tableCount, null);

    tableCount = 0;
  }

  private void readSlots() {
    int sum = 0;
    for (int i = 0; i < count; i++) {
      sum += MEMORY.readByte(addresses[i]);
    }
    read += sum;
  }

  private void findEntries() {
    for (int i = 0; i < count; i++) {
      addEntry(finders[i].likelyEntryAddress(keyHashes[i], ENTRY_BYTES));
    }
  }

  private void readEntries() {
    int sum = 0;
    for (int i = 0; i < entryCount; i++) {
      long entry = entryAddresses[i];
      sum +=
          MEMORY.readByte(entry)
              + MEMORY.readByte(entry + CACHE_LINE)
              + MEMORY.readByte(entry + 2 * CACHE_LINE)
              + MEMORY.readByte(entry + ENTRY_BYTES - 1);
    }
    read += sum;
  }
}
