package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Lets a process have no more than a part of a processor: by a {@link ControlGroup}. Needs root.
 */
public final class ProcessorLimit implements AutoCloseable {
  private static final String CPU = "cpu";

  /** Short, so that a process at its limit waits often and not long. */
  private static final int PERIOD_MICROS = 20_000;

  private final ControlGroup group;

  private ProcessorLimit(ControlGroup group) {
    this.group = group;
  }

  /** Why no process can be limited here; empty if they can. */
  public static Optional<String> obstacle() {
    try (ControlGroup attempt = ControlGroup.attempt(CPU)) {
      limit(attempt, 1);
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot create a cgroup: " + refused.getMessage());
    }
  }

  /**
   * Limits a process with all its threads.
   *
   * @param name of the group, which no other has
   */
  public static ProcessorLimit of(String name, long pid, double cores) throws IOException {
    ProcessorLimit limit = create(name, cores);
    limit.group.add(pid);
    return limit;
  }

  /** A limit for a process that will be started with {@link #prefix}. */
  public static ProcessorLimit create(String name, double cores) throws IOException {
    ControlGroup group = ControlGroup.create(name, CPU);
    limit(group, cores);
    return new ProcessorLimit(group);
  }

  /** What to put before a command so that it is limited from its start, as in a container. */
  public List<String> prefix() {
    return group.prefix(CPU);
  }

  public void change(double cores) throws IOException {
    limit(group, cores);
  }

  /** The CPU time that its running processes have used. */
  public long cpuMillis() throws IOException {
    long sum = 0;
    for (String pid : Files.readAllLines(group.members(CPU))) {
      sum += ProcessUsage.cpuMillis(Files.readString(Path.of("/proc", pid, "stat")));
    }
    return sum;
  }

  private static void limit(ControlGroup group, double cores) throws IOException {
    long quota = Math.max(1_000, Math.round(cores * PERIOD_MICROS));
    if (group.isUnified()) {
      group.write(CPU, "cpu.max", quota + " " + PERIOD_MICROS);
    } else {
      group.write(CPU, "cpu.cfs_period_us", Integer.toString(PERIOD_MICROS));
      group.write(CPU, "cpu.cfs_quota_us", Long.toString(quota));
    }
  }

  /** Lifts the limit. */
  @Override
  public void close() {
    group.close();
  }
}
