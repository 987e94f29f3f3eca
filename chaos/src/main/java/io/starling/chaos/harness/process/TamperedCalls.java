package io.starling.chaos.harness.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Calls of a running process to the kernel that do not end as they should, until this is closed:
 * {@code strace} stands between the two.
 */
public final class TamperedCalls implements AutoCloseable {
  /** What brings data to a disk. */
  public static final String SYNCS = "fsync,fdatasync,msync";

  private static final String FOLLOW = "--follow-forks";
  private static final long POLL_MILLIS = 10;

  private final Process tracer;
  private final Path record;

  private TamperedCalls(Process tracer, Path record) {
    this.tracer = tracer;
    this.record = record;
  }

  /** Why there can be none here; empty if there can. */
  public static Optional<String> obstacle() {
    try {
      String _ = HostCommand.run("strace", "--output=/dev/null", "true");
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot trace processes (needs strace): " + refused.getMessage());
    }
  }

  /**
   * Those of all threads of a process.
   *
   * @param calls names, separated by commas
   * @param how they end, in the words of strace
   * @throws IOException if it cannot be traced
   */
  public static TamperedCalls ofProcess(long pid, String calls, String how)
      throws IOException, InterruptedException {
    return attach(pid, calls, how, List.of(FOLLOW));
  }

  /** Those of all threads of a process that have to do with these files. */
  public static TamperedCalls ofFiles(long pid, List<Path> files, String calls, String how)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of(FOLLOW));
    files.forEach(file -> options.add("--trace-path=" + file));
    return attach(pid, calls, how, options);
  }

  /** Those of one thread: the others run as fast as ever. */
  public static TamperedCalls ofThread(long id, String calls, String how)
      throws IOException, InterruptedException {
    return attach(id, calls, how, List.of());
  }

  private static TamperedCalls attach(long id, String calls, String how, List<String> options)
      throws IOException, InterruptedException {
    Path record = Files.createTempFile("tampered-calls", ".txt");
    AtExit.add(Borrowed.file(record));
    List<String> command = new ArrayList<>(List.of("strace", "--quiet=all", "--output=" + record));
    command.addAll(options);
    command.add("--trace=" + calls);
    command.add("--inject=" + calls + ":" + how);
    command.add("--attach=" + id);
    Process tracer =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    while (tracer.isAlive() && !isTraced(id)) {
      Thread.sleep(POLL_MILLIS);
    }
    // It ends with 0 if the process has ended: that may come of the first call already.
    if (!tracer.isAlive() && tracer.exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
    return new TamperedCalls(tracer, record);
  }

  private static boolean isTraced(long id) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(id), "status")).stream()
          .anyMatch(line -> line.startsWith("TracerPid:") && !line.endsWith("\t0"));
    } catch (IOException ended) {
      return false;
    }
  }

  /** Whether there was such a call, and it did not end as it should. */
  public boolean happened() throws IOException {
    try (Stream<String> calls = Files.lines(record)) {
      return calls.anyMatch(call -> call.contains("INJECTED") || call.contains("DELAYED"));
    }
  }

  /** Returns when calls end as they should again. */
  @Override
  public void close() {
    tracer.destroy();
    Process _ = tracer.onExit().join();
    Borrowed.file(record).run();
    AtExit.remove(Borrowed.file(record));
  }
}
