package io.starling.node.platform;

import io.starling.node.history.WaitedNanos;
import io.starling.node.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Linux tells of this process and its machine, and the virtual machine does not. Nothing on
 * systems that do not tell. For one thread.
 */
public final class KernelFigures {
  private static final Pattern GROUP = Pattern.compile("(?m)^0::/(.*)$");

  /** Of proc(5): user nice system idle iowait irq softirq steal, of all processors together. */
  private static final Pattern STEAL = Pattern.compile("^cpu +(?:\\d+ ){7}(\\d+)");

  /** Each has a line of its own. */
  private static final Pattern PROCESSOR = Pattern.compile("(?m)^cpu\\d+ ");

  /** Linux tells programs of a hundred ticks a second, whatever its own are. */
  private static final long NANOS_OF_A_TICK = 10_000_000;

  private final Path root;
  private final StallTime processor;
  private final StallTime memory;
  private final StallTime disk;

  /**
   * @param root of the file system that the kernel's files are in
   */
  public KernelFigures(Path root) {
    this.root = root;
    this.processor = new StallTime(root, "cpu", "some");
    this.memory = new StallTime(root, "memory", "some");
    this.disk = new StallTime(root, "io", "full");
  }

  /** How long others on the same host had the machine's processors. */
  public long stolenNanos() {
    return NANOS_OF_A_TICK * number(STEAL, read("proc/stat"));
  }

  /**
   * All that the machine has, of which this process, or its container, may use fewer; at least 1.
   */
  public int processors() {
    return Math.max(1, (int) PROCESSOR.matcher(read("proc/stat")).results().count());
  }

  /** For how long something of this process, or of its container, had to wait. */
  public WaitedNanos waited() {
    Matcher own = GROUP.matcher(read("proc/self/cgroup"));
    String group = own.find() ? own.group(1) : "";
    return new WaitedNanos(
        processor.takeNanos(group), memory.takeNanos(group), disk.takeNanos(group));
  }

  /** The part of the machine's memory that nobody can have without taking it from others. */
  public double memoryUsed() {
    String told = read("proc/meminfo");
    long all = KernelFiles.bytes(told, "MemTotal").orElse(0);
    return all == 0 ? 0 : 1 - (double) KernelFiles.bytes(told, "MemAvailable").orElse(0) / all;
  }

  private static long number(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private String read(String file) {
    try {
      return Files.readString(root.resolve(file));
    } catch (IOException unsupported) {
      return "";
    }
  }
}
