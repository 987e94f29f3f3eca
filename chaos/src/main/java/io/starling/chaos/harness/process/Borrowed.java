package io.starling.chaos.harness.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Something of the machine that would outlive this program, and how it is given back: to be run
 * once it is not needed any more. Does nothing if it is not there.
 *
 * @param name a path; of a network that of its namespace
 */
record Borrowed(Kind kind, String name) implements Runnable {
  enum Kind {
    /** What is mounted on a directory, with the loop device that it is on. */
    MOUNT,
    /** A control group; its processes stay. */
    GROUP,
    /** A network namespace with its interfaces, see {@link IsolatedNetwork}. */
    NETWORK,
    /** A file, or a directory with all that is in it. */
    FILE
  }

  /**
   * @throws IllegalArgumentException if the name does not fit into a line
   */
  Borrowed {
    if (name.indexOf('\n') >= 0) {
      throw new IllegalArgumentException("resource name contains a line break: " + name);
    }
  }

  static Borrowed mount(Path directory) {
    return new Borrowed(Kind.MOUNT, directory.toAbsolutePath().toString());
  }

  static Borrowed group(Path group) {
    return new Borrowed(Kind.GROUP, group.toString());
  }

  static Borrowed network(String namespace) {
    return new Borrowed(Kind.NETWORK, namespace);
  }

  static Borrowed file(Path path) {
    return new Borrowed(Kind.FILE, path.toAbsolutePath().toString());
  }

  /** What {@link #toString} says; empty if it says something else. */
  static Optional<Borrowed> ofText(String text) {
    for (Kind kind : Kind.values()) {
      String before = kind + " ";
      if (text.startsWith(before)) {
        return Optional.of(new Borrowed(kind, text.substring(before.length())));
      }
    }
    return Optional.empty();
  }

  /** One line. */
  @Override
  public String toString() {
    return kind + " " + name;
  }

  /**
   * Gives it back.
   *
   * @throws UncheckedIOException if it is a file that somebody still writes
   */
  @Override
  public void run() {
    switch (kind) {
      case MOUNT ->
          HostCommand.runAllQuietly(List.<String[]>of(new String[] {"umount", "--lazy", name}));
      case GROUP -> ControlGroup.remove(Path.of(name));
      case NETWORK -> IsolatedNetwork.takeDown(name);
      case FILE -> delete(Path.of(name));
    }
  }

  private static void delete(Path path) {
    try {
      Directories.delete(path);
    } catch (IOException | UncheckedIOException inUse) {
      throw new UncheckedIOException("could not delete " + path, new IOException(inUse));
    }
  }
}
