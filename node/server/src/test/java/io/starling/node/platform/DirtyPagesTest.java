package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirtyPagesTest {
  @TempDir Path root;

  @Test
  void theOwnCgroupCountsRatherThanTheMachine() throws IOException {
    assertEquals(Long.MAX_VALUE, new DirtyPages(root).bytes());

    write("proc/meminfo", "Dirty:  900 kB\nWriteback:  100 kB\n");
    assertEquals(1000 * 1024, new DirtyPages(root).bytes());

    write("proc/self/cgroup", "0::/node\n");
    write("sys/fs/cgroup/node/memory.stat", "file 9\nfile_dirty 20\nfile_writeback 3\n");
    assertEquals(23, new DirtyPages(root).bytes());

    write("proc/self/cgroup", "4:memory:/outside/node\n0::/node\n");
    write("sys/fs/cgroup/memory/memory.stat", "dirty 40\nwriteback 5\ntotal_dirty 700\n");
    assertEquals(45, new DirtyPages(root).bytes());
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }
}
