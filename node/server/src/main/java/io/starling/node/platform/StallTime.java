package io.starling.node.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How long the processes of a control group have stood still for want of one resource (pressure
 * stall information). Where a group does not tell, all processes of the machine are taken.
 *
 * <p>A process may be moved into another group at any time, which has another past: only what
 * passes within a group is counted.
 */
final class StallTime {
  private static final long NANOS_OF_A_MICROSECOND = 1_000;

  private final Path root;
  private final String resource;
  private final Pattern total;
  private @Nullable Path file;
  private String fileGroup = "";
  private long toldMicros;
  private long nanos;

  /**
   * @param root of the file system
   * @param resource cpu, memory or io
   * @param who "some" if it counts when one process stands still, "full" if only when all do
   */
  StallTime(Path root, String resource, String who) {
    this.root = root;
    this.resource = resource;
    this.total = Pattern.compile("(?m)^" + who + " .*total=(\\d+)$");
  }

  /**
   * Looks, and answers for how long it was in all.
   *
   * @param group relative to the root of all groups
   */
  long takeNanos(String group) {
    if (file != null && group.equals(fileGroup) && isTaken(file)) {
      return nanos;
    }
    fileGroup = group;
    Path groups = root.resolve("sys/fs/cgroup");
    List<Path> places =
        List.of(
            groups.resolve(group).resolve(resource + ".pressure"),
            groups.resolve("unified").resolve(group).resolve(resource + ".pressure"),
            root.resolve("proc/pressure").resolve(resource));
    for (Path place : places) {
      if (isTaken(place)) {
        break;
      }
    }
    return nanos;
  }

  private boolean isTaken(Path place) {
    try {
      Matcher told = total.matcher(Files.readString(place));
      if (!told.find()) {
        return false;
      }
      long now = Long.parseLong(told.group(1));
      if (place.equals(file)) {
        nanos += NANOS_OF_A_MICROSECOND * Math.max(0, now - toldMicros);
      }
      file = place;
      toldMicros = now;
      return true;
    } catch (IOException unsupported) {
      return false;
    }
  }
}
