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

  /** Maps all pages for writing. That changes no byte, but the disk will write the whole file. */
  public static void mapAll(VanillaChronicleHash<?, ?, ?, ?> map) {
    if (!OS.isLinux()) {
      return;
    }
    MapGeometry geometry = MapGeometry.of(map);
    long length = geometry.sliceOffset(geometry.slices());
    try {
      // The mapping is shared, so this drops only its page table; the page cache keeps all changes.
      int unused = PosixAPI.posix().madvise(map.bsAddress(), length, MAdviseFlag.MADV_DONTNEED);
      unused = PosixAPI.posix().madvise(map.bsAddress(), length, MADV_POPULATE_WRITE);
    } catch (RuntimeException | LinkageError noNativeCalls) {
      // The writes fault as usual, which is only slower.
    }
  }
}
