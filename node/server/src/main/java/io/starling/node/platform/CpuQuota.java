package io.starling.node.platform;

import static io.starling.node.kernel.KernelFiles.V2_GROUP;
import static io.starling.node.kernel.KernelFiles.read;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The CPU limit of this process's cgroup. The JVM rounds it up, so 500m would count as one core.
 */
final class CpuQuota {
  private static final Pattern V1_GROUP = Pattern.compile("(?m)^\\d+:[^:]*\\bcpu\\b[^:]*:/(.*)$");

  /** Quota and period. No limit is written as "max" or -1. */
  private static final Pattern LIMIT = Pattern.compile("([1-9]\\d*) ([1-9]\\d*)");

  private CpuQuota() {}

  /**
   * The limit in cores; infinite if there is none.
   *
   * @param root of the file system
   */
  static double cores(Path root) {
    String groups = read(root.resolve("proc/self/cgroup"));
    Path mount = root.resolve("sys/fs/cgroup");
    return Math.min(
        lowest(mount, V2_GROUP.matcher(groups), group -> read(group.resolve("cpu.max"))),
        lowest(mount.resolve("cpu"), V1_GROUP.matcher(groups), CpuQuota::readV1));
  }

  private static double lowest(Path mount, Matcher own, Function<Path, String> limitOf) {
    double cores = Double.POSITIVE_INFINITY;
    for (Path group : KernelFiles.cgroups(mount, own)) {
      Matcher limit = LIMIT.matcher(limitOf.apply(group));
      if (limit.matches()) {
        cores =
            Math.min(
                cores, Double.parseDouble(limit.group(1)) / Double.parseDouble(limit.group(2)));
      }
    }
    return cores;
  }

  private static String readV1(Path group) {
    return read(group.resolve("cpu.cfs_quota_us")) + " " + read(group.resolve("cpu.cfs_period_us"));
  }
}
