package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Directories that were made for a run. */
public final class Directories {
  private Directories() {}

  /** Deletes a directory with all that is in it, if it is there. Nobody may be writing into it. */
  public static void delete(Path directory) throws IOException {
    empty(directory);
    Files.deleteIfExists(directory);
  }

  /** Deletes all that is in a directory, if it is there. Nobody may be writing into it. */
  static void empty(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
