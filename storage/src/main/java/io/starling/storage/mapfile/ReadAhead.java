package io.starling.storage.mapfile;

import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;
import net.openhft.posix.MAdviseFlag;
import net.openhft.posix.PosixAPI;

/**
 * Controls how much the kernel reads at a page fault in one map. It usually reads 128 KiB or more
 * around the page. Where memory is scarce, each lookup would so evict dozens of pages that others
 * need. Scans then ask for their slices themselves. Confined to the owner of the map.
 */
public final class ReadAhead {
  /** The kernel cuts a request to the device's read-ahead size, which is seldom smaller. */
  private static final int REQUEST_BYTES = 128 << 10;

  /** Larger slices hold large values, of which a scan may want little. */
  private static final long SLICE_BYTES_MAX = 4 << 20;

  private final VanillaChronicleHash<?, ?, ?, ?> map;
  private boolean singlePages;

  public ReadAhead(VanillaChronicleHash<?, ?, ?, ?> map) {
    this.map = map;
  }

  /** Has a fault read its own page alone, or as much as usual again. */
  public void setSinglePages(boolean wanted) {
    if (wanted != singlePages) {
      singlePages = wanted;
      MapGeometry geometry = MapGeometry.of(map);
      MAdviseFlag advice = wanted ? MAdviseFlag.MADV_RANDOM : MAdviseFlag.MADV_NORMAL;
      advise(0, geometry.sliceOffset(geometry.slices()), advice);
    }
  }

  /** Starts to read a slice, if faults would not. Does not wait for it. */
  public void beforeScan(int slice) {
    if (!singlePages) {
      return;
    }
    MapGeometry geometry = MapGeometry.of(map);
    if (slice < geometry.slices() && geometry.sliceLength() <= SLICE_BYTES_MAX) {
      long end = geometry.sliceOffset(slice + 1);
      for (long at = geometry.sliceOffset(slice); at < end; at += REQUEST_BYTES) {
        advise(at, Math.min(end, at + REQUEST_BYTES), MAdviseFlag.MADV_WILLNEED);
      }
    }
  }

  private void advise(long from, long to, MAdviseFlag advice) {
    long start = from - from % OS.pageSize();
    try {
      int _ = PosixAPI.posix().madvise(map.bsAddress() + start, to - start, advice);
    } catch (RuntimeException | LinkageError noNativeCalls) {
      // The kernel goes on as before, which is only slower.
    }
  }
}
