package io.starling.chaos.scenario.moves;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.simple.SimpleServiceProvider;

/**
 * Holds a node at a line of its log: a failpoint of which the node's code knows nothing. A seal
 * that has nothing to wait for is over in the turn in which it began, and no signal is so quick.
 *
 * <p>A file has a part of the line, or is empty. The thread that has logged such a line stands
 * until the file says something else.
 */
final class Tripwire implements AutoCloseable {
  /** Names the file. */
  static final String PROPERTY = "starling.chaos.tripwire";

  /** Whoever has set it may have died. */
  private static final Duration STAND_MAX = Duration.ofSeconds(5);

  private static final long LOOK_NANOS = 1_000_000;

  private final Path file;

  /** One that holds nobody yet. */
  Tripwire() throws IOException {
    file = Files.createTempFile("starling-tripwire", "");
    file.toFile().deleteOnExit();
  }

  /** Those with which a node heeds it. */
  List<String> jvmOptions() {
    return List.of("-Dslf4j.provider=" + Logging.class.getName(), "-D" + PROPERTY + "=" + file);
  }

  /** Holds whoever logs a line with this in it, until {@link #release}. */
  void set(String part) throws IOException {
    Files.writeString(file, part);
  }

  void release() throws IOException {
    set("");
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }

  /** The usual logging of a node, over the wire. Public for SLF4J, which makes it. */
  public static final class Logging extends SimpleServiceProvider {
    @Override
    public void initialize() {
      System.setErr(new Log(System.err, Path.of(System.getProperty(PROPERTY))));
      super.initialize();
    }
  }

  private static final class Log extends PrintStream {
    private final Path file;

    Log(PrintStream to, Path file) {
      super(to, /* autoFlush= */ true, to.charset());
      this.file = file;
    }

    @Override
    public void println(String line) {
      super.println(line);
      long deadline = System.nanoTime() + STAND_MAX.toNanos();
      while (trips(line) && System.nanoTime() - deadline < 0) {
        LockSupport.parkNanos(LOOK_NANOS);
      }
    }

    private boolean trips(String line) {
      try {
        String part = Files.readString(file);
        return !part.isEmpty() && line.contains(part);
      } catch (IOException gone) {
        // The run is over, and has taken the file with it.
        return false;
      }
    }
  }
}
