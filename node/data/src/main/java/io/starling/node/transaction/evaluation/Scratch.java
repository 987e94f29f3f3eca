package io.starling.node.transaction.evaluation;

import io.starling.node.transaction.Worker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pages of a large request in few objects. The start of its address space is on the heap,
 * as far as there is memory to spare, and the rest in a temporary file. Slots have sizes that are
 * powers of two, and are reused.
 */
final class Scratch {
  /**
   * A handle is the position in units of the smallest slot, and then the length. Never negative.
   */
  private static final int LENGTH_BITS = 24;

  private static final int SLOT_SHIFT_MIN = 6;
  private static final int BLOCK_BYTES_MAX = 256 << 10;

  private final LargeEvaluation.Host host;
  private final int blockBytes;
  private final List<byte[]> blocks = new ArrayList<>();
  private final long[][] freeSlots = new long[LENGTH_BITS + 1][0];
  private final int[] freeCounts = new int[freeSlots.length];
  private Worker.@Nullable ScratchFile file;
  private long end;

  Scratch(LargeEvaluation.Host host) {
    this.host = host;
    this.blockBytes = Math.min(BLOCK_BYTES_MAX, host.settings().heapPageBytes());
  }

  /** Stores at most 8 MiB, and returns a handle of 61 bits. */
  long add(byte[] bytes) {
    int shift = shiftOf(bytes.length);
    long position = freeCounts[shift] > 0 ? freeSlots[shift][--freeCounts[shift]] : extend(shift);
    transfer(position, bytes, /* writes= */ true);
    return (position >> SLOT_SHIFT_MIN) << LENGTH_BITS | bytes.length;
  }

  byte[] get(long handle) {
    byte[] bytes = new byte[lengthOf(handle)];
    transfer(positionOf(handle), bytes, /* writes= */ false);
    return bytes;
  }

  void free(long handle) {
    int shift = shiftOf(lengthOf(handle));
    if (freeCounts[shift] == freeSlots[shift].length) {
      freeSlots[shift] = Arrays.copyOf(freeSlots[shift], 2 * freeCounts[shift] + 1);
    }
    freeSlots[shift][freeCounts[shift]++] = positionOf(handle);
  }

  void close() {
    if (file != null) {
      file.close();
    }
  }

  private static int lengthOf(long handle) {
    return (int) (handle & ((1 << LENGTH_BITS) - 1));
  }

  private static long positionOf(long handle) {
    return (handle >> LENGTH_BITS) << SLOT_SHIFT_MIN;
  }

  private static int shiftOf(int length) {
    return Math.max(
        SLOT_SHIFT_MIN, Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, length) - 1));
  }

  private long extend(int shift) {
    long position = end;
    end += 1L << shift;
    while (file == null && heapEnd() < end) {
      if (heapEnd() < host.settings().heapPageBytes()
          || host.trySpareMemory(heapEnd() + blockBytes)) {
        blocks.add(new byte[blockBytes]);
      } else {
        file = host.worker().newScratchFile();
      }
    }
    return position;
  }

  private long heapEnd() {
    return (long) blocks.size() * blockBytes;
  }

  private void transfer(long position, byte[] bytes, boolean writes) {
    int done = 0;
    while (done < bytes.length && position + done < heapEnd()) {
      byte[] block = blocks.get((int) ((position + done) / blockBytes));
      int within = (int) ((position + done) % blockBytes);
      int count = Math.min(blockBytes - within, bytes.length - done);
      if (writes) {
        System.arraycopy(bytes, done, block, within, count);
      } else {
        System.arraycopy(block, within, bytes, done, count);
      }
      done += count;
    }
    long inFile = position + done - heapEnd();
    if (done < bytes.length && writes) {
      Objects.requireNonNull(file).write(inFile, bytes, done, bytes.length - done);
    } else if (done < bytes.length) {
      Objects.requireNonNull(file).read(inFile, bytes, done, bytes.length - done);
    }
  }
}
