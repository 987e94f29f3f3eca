package io.starling.storage.mapfile;

import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;
import net.openhft.posix.MAdviseFlag;
import net.openhft.posix.PosixAPI;

/**
 * Spares a map the page faults of many scattered writes.
 *
 * <p>Linux makes a page that is mapped for reading writable with one fault for each 4 KiB, and the
 * file system goes through the whole folio each time. A folio that is not mapped takes one fault.
 */
public final class WritablePages {
  /** From Linux 5.14 on. Earlier kernels refuse it, and fault as usual. */
  private static final int MADV_POPULATE_WRITE = 23;

  private WritablePages() {}

  /**
   * Maps a slice for writing, up to its last entry. That changes no byte, but the disk will write
   * all of it.
   *
   * @param fromChunk the first to map; 0 includes the index
   * @return false if there is no such slice, or the system cannot do it
   */
  public static boolean mapSlice(VanillaChronicleHash<?, ?, ?, ?> map, int slice, int fromChunk) {
    MapGeometry geometry = MapGeometry.of(map);
    if (!OS.isLinux() || slice >= geometry.slices()) {
      return false;
    }
    long address = map.bsAddress() + geometry.sliceOffset(slice);
    long start =
        (address + (fromChunk == 0 ? 0 : geometry.chunkOffset(fromChunk))) & -OS.pageSize();
    try {
      long length = Math.max(0, address + usedLength(geometry, address) - start);
      // The mapping is shared, so this drops only its page table; the page cache keeps all changes.
      int _ = PosixAPI.posix().madvise(start, length, MAdviseFlag.MADV_DONTNEED);
      return PosixAPI.posix().madvise(start, length, MADV_POPULATE_WRITE) == 0;
    } catch (RuntimeException | LinkageError | InternalError noNativeCallsOrFileFailed) {
      // The writes fault as usual, which is only slower, and meet a failed file again.
      return false;
    }
  }

  private static int usedLength(MapGeometry geometry, long sliceAddress) {
    long freeList = sliceAddress + geometry.freeListOffset();
    int words = Math.ceilDiv(geometry.chunks(), Long.SIZE);
    while (words > 0 && OS.memory().readLong(freeList + (words - 1L) * Long.BYTES) == 0) {
      words--;
    }
    return geometry.chunkOffset(Math.min(geometry.chunks(), words * Long.SIZE));
  }
}
