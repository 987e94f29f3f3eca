package io.starling.node.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files under /proc and /sys, which many systems lack. */
public final class KernelFiles {
  /** Finds the process's cgroup v2 path in /proc/self/cgroup. */
  public static final Pattern V2_GROUP = Pattern.compile("(?m)^0::/(.*)$");

  private static final Pattern KILOBYTES = Pattern.compile("[ \\t]+(\\d{1,15}) kB");

  private KernelFiles() {}

  /** The value of a line such as {@code VmRSS: 64 kB}, in bytes. */
  public static OptionalLong bytes(String text, String field) {
    String label = field + ":";
    int line = text.startsWith(label) ? 0 : text.indexOf("\n" + label) + 1;
    if (!text.startsWith(label, line)) {
      return OptionalLong.empty();
    }
    Matcher value = KILOBYTES.matcher(text).region(line + label.length(), text.length());
    return value.lookingAt()
        ? OptionalLong.of(1024 * Long.parseLong(value.group(1)))
        : OptionalLong.empty();
  }

  /** The stripped content; empty if the file cannot be read. */
  public static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException absent) {
      return "";
    }
  }

  /**
   * The process's cgroup and its ancestors, which limit it too. A container may see its own group
   * at the mount point.
   */
  public static List<Path> cgroups(Path mount, Matcher own) {
    Path group = own.find() ? mount.resolve(own.group(1)).normalize() : mount;
    List<Path> groups = new ArrayList<>();
    for (; group != null && group.startsWith(mount); group = group.getParent()) {
      groups.add(group);
    }
    return groups;
  }
}
