package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;

/**
 * What this process takes of the machine's memory; the size of the heap on systems that do not
 * report it.
 *
 * @param bytes mapped files included
 * @param ownBytes without mapped files, which the system takes back when it is short of memory
 */
public record ResidentMemory(long bytes, long ownBytes) {
  private static final Path STATUS = Path.of("/proc/self/status");

  /** Unlike statm, the status file does not depend on the page size. */
  public static ResidentMemory read() {
    String status = KernelFiles.read(STATUS);
    long heap = Runtime.getRuntime().totalMemory();
    return new ResidentMemory(
        KernelFiles.bytes(status, "VmRSS").orElse(heap),
        KernelFiles.bytes(status, "RssAnon").orElse(heap));
  }
}
