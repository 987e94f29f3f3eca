package io.starling.storage.id;

import io.starling.storage.id.proto.LayoutProto.Layout;

/** Finds the segment of a slot. Every copy holds a layout, so there is no entry for each slot. */
final class SlotTable {
  private static final int BLOCK_SLOTS = 64;

  private final char[] ends;
  private final char[] segments;
  private final char[] firstRangeOfBlock = new char[HashSlot.COUNT / BLOCK_SLOTS];

  SlotTable(Layout layout) {
    ends = new char[layout.getRangeEndsCount()];
    segments = new char[ends.length];
    int block = 0;
    for (int range = 0; range < ends.length; range++) {
      ends[range] = (char) layout.getRangeEnds(range);
      segments[range] = (char) layout.getRangeSegments(range);
      while (block * BLOCK_SLOTS < ends[range]) {
        firstRangeOfBlock[block++] = (char) range;
      }
    }
  }

  int segmentOf(int slot) {
    int range = firstRangeOfBlock[slot / BLOCK_SLOTS];
    while (ends[range] <= slot) {
      range++;
    }
    return segments[range];
  }
}
