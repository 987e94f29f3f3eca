package io.starling.node.command.bulk;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.storage.entry.Entry;
import java.util.BitSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Distinct members with scores, in the order of their addition: a hash table over an {@link
 * ItemBuffer}.
 */
public final class MemberTable {
  public static final int ABSENT = -1;

  private static final int SLOTS_MIN = 16;
  private static final int HASHED_BYTES_PER_UNIT = 256;
  private static final int PROBES_PER_UNIT = 16;

  private final SegmentView view;
  private final HeldBytes held;
  private ItemBuffer members;
  private final BitSet removed = new BitSet();
  private int size;

  /** Zero, or an index plus one in the bits of a position, and a part of the hash in the others. */
  private int[] slots = new int[SLOTS_MIN];

  public MemberTable(SegmentView view) {
    this.view = view;
    this.held = new HeldBytes(view);
    this.members = new ItemBuffer(view);
  }

  public int size() {
    return size;
  }

  /** The index of a member, or {@link #ABSENT}. */
  public int find(byte[] member) {
    int index = indexAt(slotOf(member, hashOf(member)));
    return index == ABSENT || removed.get(index) ? ABSENT : index;
  }

  /**
   * Adds a member unless it is there. Nothing may be added after a removal.
   *
   * @return the index that it had; {@link #ABSENT} if it is new
   */
  public int addIfAbsent(byte[] member, double score) {
    int hash = hashOf(member);
    int slot = slotOf(member, hash);
    int index = indexAt(slot);
    if (index == ABSENT) {
      occupy(slot, hash, members.addScored(member, score));
      if (++size > slots.length / 4 * 3) {
        rebuild(Math.multiplyExact(slots.length, 2));
      }
    }
    return index;
  }

  public byte[] member(int index) {
    return members.bytes(index);
  }

  public double score(int index) {
    return members.score(index);
  }

  public void setScore(int index, double score) {
    members.setScore(index, score);
  }

  public void remove(byte[] member) {
    int index = find(member);
    if (index != ABSENT) {
      removed.set(index);
      size--;
    }
  }

  /** Keeps the members whose index passes a test. */
  public void retain(IntPredicate wanted) {
    forEachIndex(index -> {
      if (!wanted.test(index)) {
        removed.set(index);
        size--;
      }
    });
  }

  /** Takes O(size), and a step for every 64 removed members. */
  public void forEachIndex(IntConsumer visitor) {
    view.charge((members.size() - size) / (Long.SIZE * Long.SIZE));
    for (int index = removed.nextClearBit(0);
        index < members.size();
        index = removed.nextClearBit(index + 1)) {
      view.charge(1);
      visitor.accept(index);
    }
  }

  /** The members with their scores. This uses up the table. */
  public ItemBuffer toBuffer() {
    slots = new int[0];
    held.release();
    if (size < members.size()) {
      ItemBuffer kept = new ItemBuffer(view);
      forEachIndex(index -> kept.addScored(member(index), score(index)));
      members.release();
      members = kept;
    }
    return members;
  }

  /** The high half, because a stored set is in the order of the low one. */
  private int hashOf(byte[] member) {
    view.charge(1 + member.length / HASHED_BYTES_PER_UNIT);
    return (int) (Entry.hashValue(member) >>> Integer.SIZE);
  }

  /** The member's slot, or the empty one where it belongs. */
  private int slotOf(byte[] member, int hash) {
    int mask = slots.length - 1;
    for (int probes = 0; ; probes++) {
      int slot = (hash + probes) & mask;
      if (slots[slot] == 0
          || (((slots[slot] ^ hash) & ~mask) == 0 && members.matches(indexAt(slot), member))) {
        if (probes >= PROBES_PER_UNIT) {
          view.charge(probes / PROBES_PER_UNIT);
        }
        return slot;
      }
    }
  }

  private int indexAt(int slot) {
    return (slots[slot] & (slots.length - 1)) - 1;
  }

  private void occupy(int slot, int hash, int index) {
    slots[slot] = (hash & -slots.length) | (index + 1);
  }

  private void rebuild(int slotCount) {
    held.growTo((long) Integer.BYTES * slotCount);
    slots = new int[slotCount];
    for (int index = 0; index < members.size(); index++) {
      if (index % PROBES_PER_UNIT == 0) {
        view.charge(PROBES_PER_UNIT / 2);
      }
      int hash = (int) (members.hash(index) >>> Integer.SIZE);
      int slot = hash & (slotCount - 1);
      while (slots[slot] != 0) {
        slot = (slot + 1) & (slotCount - 1);
      }
      occupy(slot, hash, index);
    }
  }
}
