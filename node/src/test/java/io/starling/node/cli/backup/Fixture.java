package io.starling.node.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A backup of format 1, which every later release must restore. Never write it again. */
final class Fixture {
  private Fixture() {}

  static Path copyTo(Path directory) throws IOException {
    Path file = directory.resolve("backup.lz4");
    try (InputStream in = Fixture.class.getResourceAsStream("/backup/format-1.lz4")) {
      Files.copy(in, file);
    }
    return file;
  }
}
