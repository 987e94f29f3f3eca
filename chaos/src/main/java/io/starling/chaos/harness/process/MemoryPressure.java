package io.starling.chaos.harness.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets the container of a process run short of memory, as its kernel tells it: neighbours read the
 * same file again and again, which does not fit into what they may have, so that pages are freed
 * all the time. The process itself keeps what it has.
 *
 * <p>Needs root, and a kernel that limits memory by control groups of version 1 and tells of
 * pressure by those of version 2.
 */
public final class MemoryPressure implements AutoCloseable {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final String MEMORY = "memory";

  /** Where version 2 is beside version 1, and tells of pressure. */
  private static final String UNIFIED = "unified";

  private static final long LIMIT_BYTES = 48 << 20;

  /**
   * The file is one hole: no disk is read, and pages are made as fast as others are freed for them.
   * The work of neighbours is idle.
   */
  private static final String NEIGHBOUR =
      """
      echo $$ > "$1" && echo $$ > "$2" || exit 1
      truncate -s 4G "$3"
      while nice -n 19 cat "$3" > /dev/null; do :; done
      """;

  private final ControlGroup container;
  private final ControlGroup limited;
  private final Path file;
  private final List<Process> neighbours = new ArrayList<>();
  private final Runnable endAtExit = this::endNeighbours;

  private MemoryPressure(ControlGroup container, ControlGroup limited, Path file) {
    this.container = container;
    this.limited = limited;
    this.file = file;
  }

  /** Why there can be none here; empty if there can. */
  public static Optional<String> obstacle() {
    boolean possible =
        Files.isWritable(ROOT.resolve(MEMORY))
            && Files.isReadable(ROOT.resolve(UNIFIED).resolve("memory.pressure"));
    return possible
        ? Optional.empty()
        : Optional.of("needs cgroup v1 memory limits and cgroup v2 pressure statistics");
  }

  /**
   * Puts a process into a container of its own, which lacks nothing yet.
   *
   * @param name of the container, which no other has
   * @param file for the neighbours to read; it is made, and deleted in the end
   */
  public static MemoryPressure around(String name, long pid, Path file) throws IOException {
    ControlGroup container = ControlGroup.create(name, UNIFIED);
    ControlGroup limited = ControlGroup.create(name, MEMORY);
    MemoryPressure pressure = new MemoryPressure(container, limited, file);
    AtExit.add(pressure.endAtExit);
    limited.write(MEMORY, "memory.limit_in_bytes", Long.toString(LIMIT_BYTES));
    container.add(pid);
    return pressure;
  }

  /** One more neighbour. */
  public void worsen() throws IOException {
    List<String> command = new ArrayList<>(ServerProcess.DIES_WITH_THIS);
    command.addAll(List.of("sh", "-c", NEIGHBOUR, "neighbour"));
    command.add(container.members(UNIFIED).toString());
    command.add(limited.members(MEMORY).toString());
    command.add(file.toString());
    neighbours.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start());
  }

  private void endNeighbours() {
    neighbours.forEach(neighbour -> end(neighbour.toHandle()));
    try {
      for (String pid : Files.readAllLines(limited.members(MEMORY))) {
        ProcessHandle.of(Long.parseLong(pid)).ifPresent(MemoryPressure::end);
      }
      Files.deleteIfExists(file);
    } catch (IOException leftBehind) {
      // Its processes have just ended, or it goes with the directory that it is in.
    }
  }

  /** A group with a process that is about to end cannot be deleted yet. */
  private static void end(ProcessHandle process) {
    boolean _ = process.destroyForcibly();
    process.onExit().join();
  }

  /** Ends the neighbours, and lets the process out. */
  @Override
  public void close() {
    endNeighbours();
    AtExit.remove(endAtExit);
    limited.close();
    container.close();
  }
}
