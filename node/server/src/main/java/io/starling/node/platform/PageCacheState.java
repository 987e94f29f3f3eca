package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;

/** What the kernel says of its page cache, in bytes. */
public final class PageCacheState {
  private static final Path MEMINFO = Path.of("/proc/meminfo");

  private PageCacheState() {}

  /**
   * The memory that could cache this process's files, with what is cached now.
   *
   * @param limitBytes the container's limit, or the machine's memory
   */
  public static long usableBytes(long limitBytes) {
    long available =
        KernelFiles.bytes(KernelFiles.read(MEMINFO), "MemAvailable").orElse(Long.MAX_VALUE);
    return Math.min(available, limitBytes - ResidentMemory.read().ownBytes());
  }
}
