package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new directory that is deleted on close, or when the JVM ends, unless it is to be kept. */
public final class TemporaryDirectory implements AutoCloseable {
  private final Path path;
  private final Borrowed loan;

  private TemporaryDirectory(Path path) {
    this.path = path;
    this.loan = Borrowed.file(path);
  }

  public static TemporaryDirectory create(String prefix) throws IOException {
    TemporaryDirectory directory = new TemporaryDirectory(Files.createTempDirectory(prefix));
    AtExit.add(directory.loan);
    return directory;
  }

  public Path path() {
    return path;
  }

  /** From now on it belongs to whoever was told its name. */
  public void keep() {
    AtExit.remove(loan);
  }

  /** Nobody may be writing into it. Does nothing if it is not there any more. */
  @Override
  public void close() {
    loan.run();
    AtExit.remove(loan);
  }
}
