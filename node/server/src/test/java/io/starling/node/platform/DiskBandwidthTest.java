package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskBandwidthTest {
  @TempDir Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  @Test
  void takesTheLowestWriteLimitOfTheDiskAmongTheAncestors() throws IOException {
    write("proc/self/cgroup", "0::/pod/node\n");
    write(
        "sys/fs/cgroup/pod/node/io.max",
        "8:16 rbps=max wbps=10\n8:0 rbps=20 wbps=900 riops=max wiops=5\n");
    write("sys/fs/cgroup/pod/io.max", "8:0 rbps=max wbps=700\n");
    assertEquals(700, DiskBandwidth.of(root, 0x800));
  }

  @Test
  void aPartitionHasTheLimitOfItsDisk() throws IOException {
    write("sys/devices/nvme0n1/dev", "259:0\n");
    write("sys/devices/nvme0n1/p1/partition", "1\n");
    Files.createSymbolicLink(
        Files.createDirectories(root.resolve("sys/dev/block")).resolve("259:257"),
        root.resolve("sys/devices/nvme0n1/p1"));
    write("sys/fs/cgroup/io.max", "259:0 rbps=max wbps=500\n");
    assertEquals(500, DiskBandwidth.of(root, 0x110301));
  }

  @Test
  void assumesAFastDiskWithoutAWriteLimit() throws IOException {
    assertEquals(DiskBandwidth.ASSUMED_BYTES_PER_SECOND, DiskBandwidth.of(root.resolve("missing")));
    write("sys/fs/cgroup/io.max", "8:0 rbps=100 wbps=max\nnonsense\n");
    assertEquals(DiskBandwidth.ASSUMED_BYTES_PER_SECOND, DiskBandwidth.of(root, 0x800));
  }
}
