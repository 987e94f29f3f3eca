package io.starling.node.transaction.participant;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.KeyTally;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.storage.entry.CompressedString;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.keyspace.StoredKeys;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The heads of some slots, by slot. A store has no such order, so one scan serves many transfers.
 * The copy reports the heads that come and go meanwhile.
 */
final class MovingKeys implements Census.HeadListener {
  /** Applying an entry costs about as much as so many bytes. */
  static final int ENTRY_BYTES = 160;

  /** Beyond this the last slots are left to a later scan. */
  private static final long HEAP_BYTES = 16L << 20;

  /** A single slot with more cannot move. */
  private static final long HEAP_BYTES_MAX = 64L << 20;

  /** A slot is oversized if it has as much as so many usual transfers. */
  private static final int OVERSIZED_TRANSFERS = 256;

  private static final int KEY_OVERHEAD_BYTES = 100;
  private static final int STEP_ENTRIES = 8_192;

  private static final class Slot {
    private final Set<Key> heads = new LinkedHashSet<>();
    private long heapBytes;

    /** As scanned; later changes of the values are not followed. */
    private long valueBytes;

    /** What compression saves of them. Strings travel expanded. */
    private long savedBytes;

    long bytes() {
      return valueBytes + (long) ENTRY_BYTES * heads.size();
    }
  }

  private final SegmentCopy copy;
  private final SegmentLayout layout;
  private final byte[] prefix;
  private final int searchedSlots;
  private final boolean measuresOnly;
  private final NavigableMap<Integer, Slot> slots = new TreeMap<>();
  private int firstSlot;
  private int endSlot;
  private int scannedRanks;
  private long heapBytes;

  /** Of any slot, in the ranks that were scanned. */
  private long headsSeen;

  MovingKeys(SegmentCopy copy, SegmentLayout layout, FindKeys wanted) {
    this.layout = layout;
    this.copy = copy;
    this.measuresOnly = wanted.getMeasuresOnly();
    this.prefix = wanted.getPrefix().toByteArray();
    this.firstSlot = wanted.getFirstSlot();
    this.endSlot = wanted.getEndSlot();
    this.searchedSlots = endSlot - firstSlot;
  }

  void open() {
    copy.census().listen(this);
  }

  void close() {
    if (copy.census().reportsTo(this)) {
      copy.census().listen(null);
    }
  }

  boolean hasPurposeOf(FindKeys wanted) {
    return measuresOnly == wanted.getMeasuresOnly()
        && Arrays.equals(prefix, wanted.getPrefix().toByteArray());
  }

  /**
   * Whether it follows this copy, has the first of the wanted slots, and has left out no key that
   * may move by that layout.
   */
  boolean serves(SegmentCopy current, SegmentLayout latest, FindKeys wanted) {
    return current.census().reportsTo(this)
        && hasPurposeOf(wanted)
        && wanted.getFirstSlot() >= firstSlot
        && wanted.getFirstSlot() < endSlot
        && (prefix.length > 0
            || layout.state().getGroupsList().stream()
                .filter(SegmentLayout::isFormed)
                .allMatch(latest.state().getGroupsList()::contains));
  }

  int endSlot() {
    return endSlot;
  }

  boolean isScanned() {
    return scannedRanks == ScanOrder.LEAF_COUNT;
  }

  /** Returns the number of entries that it has visited. */
  int scanMore() {
    int[] visited = {0};
    while (!isScanned() && visited[0] < STEP_ENTRIES) {
      int from = copy.census().nextRank(Census.ANY_SPACE, scannedRanks);
      scannedRanks = from == ScanOrder.LEAF_COUNT ? from : copy.runEnd(from);
      copy.scanLeaves(
          from,
          scannedRanks,
          (leaf, key, header, value) -> {
            visited[0]++;
            Slot slot = header.isHead() ? note(key, /* present= */ true) : null;
            if (slot != null) {
              slot.valueBytes +=
                  key.length()
                      + (header.isPaged()
                          ? PageExtent.ofHead(value.get()).memoryBytes()
                          : header.valueLength());
              if (header.isCompressed()) {
                slot.savedBytes += CompressedString.length(value.get()) - header.valueLength();
              }
            }
          });
    }
    return visited[0];
  }

  boolean isImmovable() {
    return endSlot == firstSlot;
  }

  /** Whether the scan has skipped damaged entries. */
  boolean isIncomplete() {
    KeyTally all = new KeyTally();
    copy.census().addTo(all, Census.ANY_SPACE);

    return isScanned() && all.keys() != headsSeen;
  }

  @Override
  public void changed(Key head, boolean present) {
    if (ScanOrder.rankOf(ScanOrder.leafOf(head.placementHash())) < scannedRanks) {
      note(head, present);
    }
  }

  private @Nullable Slot note(Key head, boolean present) {
    headsSeen += present ? 1 : -1;
    byte[] name = StoredKeys.clientKeyOf(head).bytes();
    int number = HashSlot.hasPrefix(name, prefix) ? HashSlot.of(name) : -1;
    if (number < firstSlot || number >= endSlot || staysInGroup(name)) {
      return null;
    }
    Slot slot = slots.computeIfAbsent(number, _ -> new Slot());
    if (present ? slot.heads.add(head) : slot.heads.remove(head)) {
      long bytes = (present ? 1L : -1L) * (head.length() + KEY_OVERHEAD_BYTES);
      slot.heapBytes += bytes;
      heapBytes += bytes;
    }
    while (!slots.isEmpty()
        && heapBytes > (slots.lastKey() == firstSlot ? HEAP_BYTES_MAX : HEAP_BYTES)) {
      endSlot = slots.lastKey();
      heapBytes -= slots.pollLastEntry().getValue().heapBytes;
    }
    return slot;
  }

  private boolean staysInGroup(byte[] name) {
    KeyGroup group = prefix.length == 0 ? layout.groupOf(name) : null;
    return group != null && SegmentLayout.isFormed(group);
  }

  /** Sizes the next transfer, and forgets the slots before it. */
  FoundKeys next(FindKeys wanted) {
    firstSlot = wanted.getFirstSlot();
    while (!slots.isEmpty() && slots.firstKey() < firstSlot) {
      heapBytes -= slots.pollFirstEntry().getValue().heapBytes;
    }
    int end = endSlot;
    long bytes = 0;
    long usualBytes = 0;
    long oversizedBytes = 0;
    boolean oversized = false;
    for (Map.Entry<Integer, Slot> each : slots.entrySet()) {
      long stored = each.getValue().bytes();
      long more = stored + each.getValue().savedBytes;
      if (more > OVERSIZED_TRANSFERS * wanted.getBytesMax()) {
        oversized |= each.getKey() == firstSlot;
        oversizedBytes += stored;
        end = Math.min(end, Math.max(firstSlot + 1, each.getKey()));
      } else {
        if (bytes > 0 && bytes + more > wanted.getBytesMax()) {
          end = Math.min(end, each.getKey());
        }
        bytes += more;
        usualBytes += stored;
      }
    }
    return FoundKeys.newBuilder()
        .setEndSlot(end)
        .setUsualBytes(usualBytes * searchedSlots / (endSlot - firstSlot))
        .setOversizedBytes(oversizedBytes)
        .setOversized(oversized)
        .build();
  }

  /** The stored keys of some slots. */
  Stream<Key> heads(int from, int end) {
    return slots.subMap(from, end).values().stream().flatMap(slot -> slot.heads.stream());
  }
}
