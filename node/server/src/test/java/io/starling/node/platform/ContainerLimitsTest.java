package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContainerLimitsTest {
  @TempDir private Path root;

  @Test
  void theLowestQuotaOfAGroupAndItsAncestorsCounts() throws IOException {
    assertEquals(Double.POSITIVE_INFINITY, CpuQuota.cores(root));
    write("proc/self/cgroup", "0::/pod/node");
    write("sys/fs/cgroup/pod/node/cpu.max", "max 100000");
    write("sys/fs/cgroup/pod/cpu.max", "50000 100000");
    assertEquals(0.5, CpuQuota.cores(root));
  }

  @Test
  void aVersionOneQuotaIsFoundAtTheMountPoint() throws IOException {
    write("proc/self/cgroup", "5:cpuset:/other\n4:cpu,cpuacct:/docker/abc");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
    assertEquals(Double.POSITIVE_INFINITY, CpuQuota.cores(root));
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "150000");
    assertEquals(1.5, CpuQuota.cores(root));
  }

  @Test
  void residentMemoryIsReadInKilobytes() {
    String status = "VmRSS:\t    2048 kB\nRssAnon:\t      64 kB\n";
    assertEquals(OptionalLong.of(65_536), KernelFiles.bytes(status, "RssAnon"));
    assertEquals(OptionalLong.empty(), KernelFiles.bytes("", "VmRSS"));
  }

  private void write(String name, String line) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), line + "\n");
  }
}
