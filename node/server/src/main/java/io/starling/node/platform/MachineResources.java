package io.starling.node.platform;

import io.starling.gossip.status.Resources;
import io.starling.node.kernel.MemoryQuota;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The resource limits that the machine or container imposes on this process. */
public final class MachineResources {
  private static final Path INTERFACES = Path.of("/sys/class/net");
  private static final double BYTES_OF_A_MEGABIT = 1e6 / 8;

  /** What is taken for the speed where no interface tells one, as in most virtual machines. */
  private static final double MEGABITS_UNKNOWN = 1_000;

  private MachineResources() {}

  /**
   * All of it.
   *
   * @param disk the data directory; a {@code FileStore} cannot be looked up without /proc
   */
  public static Resources resources(File disk) {
    return new Resources(
        cores(),
        MemoryQuota.bytes(),
        disk.getTotalSpace(),
        2 * megabits() * BYTES_OF_A_MEGABIT,
        DiskBandwidth.of(disk.toPath()));
  }

  /** The processors that this process may use now, or its CPU quota if that is less. */
  public static double cores() {
    return Math.min(Runtime.getRuntime().availableProcessors(), CpuQuota.cores(Path.of("/")));
  }

  /** Of the fastest interface, in one direction. */
  private static double megabits() {
    double fastest = 0;
    try (DirectoryStream<Path> interfaces = Files.newDirectoryStream(INTERFACES)) {
      for (Path each : interfaces) {
        fastest = Math.max(fastest, megabitsOf(each));
      }
    } catch (IOException unsupported) {
      return MEGABITS_UNKNOWN;
    }
    return fastest > 0 ? fastest : MEGABITS_UNKNOWN;
  }

  /** One that is down, or not made of wire, tells nothing or -1. */
  private static double megabitsOf(Path networkInterface) {
    try {
      return Double.parseDouble(Files.readString(networkInterface.resolve("speed")).strip());
    } catch (IOException | NumberFormatException fallback) {
      return 0;
    }
  }
}
