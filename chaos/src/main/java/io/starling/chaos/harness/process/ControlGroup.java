package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A control group of a process's own (cgroups, version 1 or 2), gone on close or when the JVM ends.
 * Needs root.
 */
final class ControlGroup implements AutoCloseable {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final String MEMBERS = "cgroup.procs";

  private final String name;
  private final boolean unified = Files.exists(ROOT.resolve("cgroup.controllers"));
  private final List<Path> groups;

  private ControlGroup(String name, String... controllers) {
    this.name = name;
    this.groups = Arrays.stream(controllers).map(this::of).distinct().toList();
  }

  /**
   * @param name which no other group has
   * @param controllers of version 1 that it is to be known to; version 2 has one group for all
   */
  static ControlGroup create(String name, String... controllers) throws IOException {
    ControlGroup group = new ControlGroup(name, controllers);
    for (Path each : group.groups) {
      AtExit.add(Borrowed.group(each));
      Files.createDirectories(each);
    }
    return group;
  }

  /** To see whether there can be any. */
  static ControlGroup attempt(String... controllers) throws IOException {
    return create("starling-attempt-" + ProcessHandle.current().pid(), controllers);
  }

  private Path of(String controller) {
    return unified ? ROOT.resolve(name) : ROOT.resolve(controller).resolve(name);
  }

  /** Whether it is one of version 2, whose files have other names. */
  boolean isUnified() {
    return unified;
  }

  /** From now on a process with all its threads belongs to it. */
  void add(long pid) throws IOException {
    for (Path group : groups) {
      Files.writeString(group.resolve(MEMBERS), Long.toString(pid));
    }
  }

  /** Where a process writes its own number to belong to it. */
  Path members(String controller) {
    return of(controller).resolve(MEMBERS);
  }

  /** What to put before a command so that it starts in this group. */
  List<String> prefix(String controller) {
    String members = members(controller).toString();
    return List.of("sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", members);
  }

  String read(String controller, String file) throws IOException {
    return Files.readString(of(controller).resolve(file));
  }

  void write(String controller, String file, String value) throws IOException {
    Files.writeString(of(controller).resolve(file), value);
  }

  /** Lets the processes of a group go, and removes it, if it is there. */
  static void remove(Path group) {
    try {
      if (Files.exists(group)) {
        Path others = group.resolveSibling(MEMBERS);
        for (String pid : Files.readAllLines(group.resolve(MEMBERS))) {
          Files.writeString(others, pid);
        }
        Files.delete(group);
      }
    } catch (IOException leftBehind) {
      // Its processes have just ended, or it goes with the next start of the machine.
    }
  }

  /** Lets its processes go. */
  @Override
  public void close() {
    for (Path group : groups) {
      remove(group);
      AtExit.remove(Borrowed.group(group));
    }
  }
}
