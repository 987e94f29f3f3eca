package io.starling.chaos.harness.process;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Lets a process have only so much more memory than it has: the kernel takes files of it out of
 * memory first, and kills it if that is not enough. Needs root.
 */
public final class MemoryLimit implements AutoCloseable {
  private static final String MEMORY = "memory";

  private final ControlGroup group;

  private MemoryLimit(ControlGroup group) {
    this.group = group;
  }

  /** Why no process can be limited here; empty if they can. */
  public static Optional<String> obstacle() {
    try (ControlGroup attempt = ControlGroup.attempt(MEMORY)) {
      limit(attempt, 1 << 30);
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot create a cgroup: " + refused.getMessage());
    }
  }

  /**
   * @param bytes more than now: what a process had before counts for the group that it had
   */
  public static MemoryLimit of(long pid, long bytes) throws IOException {
    MemoryLimit limit = forSuccessorOf(pid, bytes);
    limit.group.add(pid);
    return limit;
  }

  /**
   * A limit on all the memory of the process that replaces this one, see {@link Machine#contain}.
   */
  public static MemoryLimit forSuccessorOf(long pid, long bytes) throws IOException {
    ControlGroup group = ControlGroup.create("starling-" + pid, MEMORY);
    limit(group, bytes);
    return new MemoryLimit(group);
  }

  List<String> prefix() {
    return group.prefix(MEMORY);
  }

  private static void limit(ControlGroup group, long bytes) throws IOException {
    String file = group.isUnified() ? "memory.max" : "memory.limit_in_bytes";
    group.write(MEMORY, file, Long.toString(bytes));
  }

  /** How often the process wanted more than it may have. */
  public long refusals() throws IOException {
    String counted =
        group.isUnified()
            ? group.read(MEMORY, "memory.events").replaceAll("(?s).*\\bmax (\\d+).*", "$1")
            : group.read(MEMORY, "memory.failcnt");
    return Long.parseLong(counted.strip());
  }

  /** Lifts the limit. */
  @Override
  public void close() {
    group.close();
  }
}
