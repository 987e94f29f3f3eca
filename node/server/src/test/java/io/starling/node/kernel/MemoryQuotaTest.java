package io.starling.node.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemoryQuotaTest {
  @TempDir private Path root;

  @Test
  void theLowestHardOrSoftLimitOfAGroupAndItsAncestorsCounts() throws IOException {
    assertEquals(Long.MAX_VALUE, MemoryQuota.ofCgroups(root));
    write("proc/self/cgroup", "0::/data.slice/starling.service");
    write("sys/fs/cgroup/data.slice/starling.service/memory.max", "max");
    write("sys/fs/cgroup/data.slice/starling.service/memory.high", "max");
    write("sys/fs/cgroup/other.slice/memory.max", "4096");
    assertEquals(Long.MAX_VALUE, MemoryQuota.ofCgroups(root));
    write("sys/fs/cgroup/data.slice/memory.max", "8589934592");
    assertEquals(8L << 30, MemoryQuota.ofCgroups(root));
    write("sys/fs/cgroup/data.slice/starling.service/memory.high", "1073741824");
    assertEquals(1L << 30, MemoryQuota.ofCgroups(root));
  }

  private void write(String name, String line) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), line + "\n");
  }
}
