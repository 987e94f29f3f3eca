package io.starling.node.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files under /proc and /sys, which many systems lack. */
final class KernelFiles {
  /** Finds the process's cgroup v2 path in /proc/self/cgroup. */
  static final Pattern V2_GROUP = Pattern.compile("(?m)^0::/(.*)$");

  private KernelFiles() {}

  /** The stripped content; empty if the file cannot be read. */
  static String read(Path file) {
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
  static List<Path> cgroups(Path mount, Matcher own) {
    Path group = own.find() ? mount.resolve(own.group(1)).normalize() : mount;
    List<Path> groups = new ArrayList<>();
    for (; group != null && group.startsWith(mount); group = group.getParent()) {
      groups.add(group);
    }
    return groups;
  }
}
