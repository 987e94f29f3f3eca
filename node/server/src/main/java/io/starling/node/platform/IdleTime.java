package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time for which the machine's processors had nothing to run, or only threads of low priority.
 * The optimising compiler is one, and takes all spare time after a node starts.
 */
public final class IdleTime {
  /**
   * The first line of /proc/stat: user, nice, system, idle and iowait, in hundredths of seconds.
   */
  private static final Pattern IDLE = Pattern.compile("cpu +\\d+ (\\d+) \\d+ (\\d+) (\\d+)");

  private IdleTime() {}

  /**
   * Summed over all processors since boot; NaN if the system does not report it. Some sandboxes
   * report a constant zero.
   *
   * @param root of the file system
   */
  public static double seconds(Path root) {
    Matcher found = IDLE.matcher(KernelFiles.read(root.resolve("proc/stat")));
    double ticks =
        found.lookingAt()
            ? Double.parseDouble(found.group(1))
                + Double.parseDouble(found.group(2))
                + Double.parseDouble(found.group(3))
            : 0;
    return ticks > 0 ? ticks / 100 : Double.NaN;
  }
}
