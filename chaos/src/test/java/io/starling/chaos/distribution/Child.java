package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process whose output goes to a file. */
record Child(Process process, Path log) implements AutoCloseable {
  static final boolean AS_ROOT = new UnixSystem().getUid() == 0;

  /** Creating the start-up cache takes a minute, and longer beside other tests. */
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Starts a command in a directory, which also takes its log. */
  static Child start(Path directory, List<String> command) throws IOException {
    Path log = Files.createTempFile(directory, "output", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    return new Child(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
  }

  static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  String output() throws IOException {
    return Files.readString(log).strip();
  }

  int exitCode(Duration timeout) throws Exception {
    if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      close();
      fail("still running after " + timeout + ":\n" + output());
    }
    return process.exitValue();
  }

  boolean succeeds() throws Exception {
    return exitCode(TIMEOUT) == 0;
  }

  /** Requires exit code 0 and returns the output. */
  String result() throws Exception {
    assertEquals(0, exitCode(TIMEOUT), output());
    return output();
  }

  /** Waits for a condition, and fails at once if this process exits. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (process.waitFor(300, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
        fail("gave up waiting for " + what + ":\n" + output());
      }
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
