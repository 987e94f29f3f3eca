package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The disk I/O capacity of a node whose operator has declared none. */
final class DiskBandwidth {
  /**
   * A disk does not report its speed. That of a fast one rarely makes I/O a node's busiest
   * resource.
   */
  static final double ASSUMED_BYTES_PER_SECOND = 4L << 30;

  private static final Pattern WRITE_LIMIT =
      Pattern.compile("(?m)^(\\d+:\\d+) .*\\bwbps=([1-9]\\d*)");

  private DiskBandwidth() {}

  /** Bytes per second for the disk that holds a directory. */
  static double of(Path directory) {
    try {
      return of(Path.of("/"), (Long) Files.getAttribute(directory, "unix:dev"));
    } catch (IOException | UnsupportedOperationException unknownDevice) {
      return ASSUMED_BYTES_PER_SECOND;
    }
  }

  /**
   * The lowest cgroup v2 write limit on a device, or else the assumed bandwidth.
   *
   * @param root of the file system
   * @param device a Linux {@code dev_t}
   */
  static double of(Path root, long device) {
    String disk = wholeDisk(root, device);
    Matcher own = KernelFiles.V2_GROUP.matcher(KernelFiles.read(root.resolve("proc/self/cgroup")));
    return KernelFiles.cgroups(root.resolve("sys/fs/cgroup"), own).stream()
        .flatMap(group -> WRITE_LIMIT.matcher(KernelFiles.read(group.resolve("io.max"))).results())
        .filter(limit -> limit.group(1).equals(disk))
        .mapToDouble(limit -> Double.parseDouble(limit.group(2)))
        .min()
        .orElse(ASSUMED_BYTES_PER_SECOND);
  }

  /** As major:minor. Limits are set on disks, not on partitions. */
  private static String wholeDisk(Path root, long device) {
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    String number = major + ":" + minor;
    Path link = root.resolve("sys/dev/block").resolve(number);
    return Files.exists(link.resolve("partition"))
        ? KernelFiles.read(link.resolve("../dev"))
        : number;
  }
}
