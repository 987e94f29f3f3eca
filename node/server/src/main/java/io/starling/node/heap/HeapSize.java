package io.starling.node.heap;

import io.starling.node.kernel.MemoryQuota;
import java.util.Optional;

/**
 * The heap that a node's budgets divide. A JVM may be allowed more than its container has.
 *
 * @param heapBytes the JVM's limit
 * @param memoryBytes the container's limit, or the machine's memory
 */
public record HeapSize(long heapBytes, long memoryBytes) {
  /** Classes, compiled code, stacks and network buffers. */
  private static final long BESIDE_HEAP_BYTES = 288L << 20;

  private static final long BYTES_MIN = 64L << 20;

  public static HeapSize ofProcess() {
    return new HeapSize(Runtime.getRuntime().maxMemory(), MemoryQuota.bytes());
  }

  public long usableBytes() {
    return Math.min(heapBytes, Math.max(BYTES_MIN, memoryBytes - BESIDE_HEAP_BYTES));
  }

  /** Why the process may be killed for its memory; empty if the heap fits. */
  public Optional<String> warning() {
    return usableBytes() == heapBytes && memoryBytes >= BESIDE_HEAP_BYTES + BYTES_MIN
        ? Optional.empty()
        : Optional.of(
            "A heap of %d MiB and %d MiB for the rest of the process exceed the memory limit of %d MiB: lower -Xmx or raise the limit"
                .formatted(heapBytes >> 20, BESIDE_HEAP_BYTES >> 20, memoryBytes >> 20));
  }
}
