package io.starling.chaos.harness.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * What lets the clocks of Java processes be wrong: a library that is loaded before that of C, and a
 * launcher that does so. Takes a C compiler.
 *
 * <p>Who asks the C library for a function by name, as JNR does for the clock of leases, passes by
 * what is loaded before it. So the directory has this library under the other's name, too, and JNR
 * is told to look there first.
 */
public final class ClockLibrary {
  private static final String SOURCE = "clocks.c";

  private final Path directory;

  /**
   * @param directory for it alone
   */
  public ClockLibrary(Path directory) {
    this.directory = directory.toAbsolutePath();
  }

  /** Why there can be none here; empty if there can. */
  public static Optional<String> obstacle() {
    try (TemporaryDirectory attempt = TemporaryDirectory.create("starling-clocks")) {
      new ClockLibrary(attempt.path()).install();
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot compile the clock shim (needs gcc): " + refused.getMessage());
    }
  }

  /**
   * Makes it, and the directory.
   *
   * @throws IOException if there is no compiler, or it refuses
   */
  public void install() throws IOException {
    Files.createDirectories(directory);
    compile();
    Files.writeString(java(), launcher());
    Files.setPosixFilePermissions(java(), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private String launcher() {
    return """
    #!/bin/sh
    export STARLING_CLOCKS='%1$s'
    export LD_PRELOAD='%1$s/clocks.so'
    exec '%2$s' -Djnr.ffi.library.path='%1$s' "$@"
    """
        .formatted(directory, OwnProgram.java());
  }

  private void compile() throws IOException {
    Path source = directory.resolve(SOURCE);
    try (InputStream text = ClockLibrary.class.getResourceAsStream(SOURCE)) {
      if (text == null) {
        throw new IOException("missing resource " + SOURCE);
      }
      Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
    }
    Path library = directory.resolve("clocks.so");
    String _ =
        HostCommand.run(
            "cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl");
    Files.deleteIfExists(directory.resolve("libc.so.6"));
    Files.createSymbolicLink(directory.resolve("libc.so.6"), library.getFileName());
  }

  /** The launcher of JVMs whose clocks can be wrong. */
  public Path java() {
    return directory.resolve("java");
  }

  /** Those of a process that was started so, and runs; they are right until something is said. */
  public ProcessClocks of(long pid) {
    return new ProcessClocks(directory.resolve(Long.toString(pid)));
  }
}
