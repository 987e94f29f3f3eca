package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a process has used so far, as the kernel counts it (proc(5)).
 *
 * @param cpuMillis of all its threads, in user and kernel mode; to 10 ms
 * @param residentBytes in memory now (VmRSS), mapped files included
 * @param ownBytes of them that are no file's (RssAnon)
 * @param threads of it
 * @param files that it has open, connections included
 */
public record ProcessUsage(
    long cpuMillis, long residentBytes, long ownBytes, int threads, int files) {
  /** The kernel shows processor time in hundredths of a second, whatever its own clock. */
  private static final long MILLIS_PER_TICK = 10;

  private static final int USER_TICKS = 11;
  private static final int KERNEL_TICKS = 12;

  /**
   * @throws IOException if there is no such process
   */
  public static ProcessUsage of(long pid) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    List<String> status = Files.readAllLines(process.resolve("status"));
    try (Stream<Path> files = Files.list(process.resolve("fd"))) {
      return new ProcessUsage(
          cpuMillis(Files.readString(process.resolve("stat"))),
          bytes(status, "VmRSS:"),
          bytes(status, "RssAnon:"),
          (int) figure(status, "Threads:"),
          (int) files.count());
    }
  }

  /**
   * How many files a process may have open (the soft limit).
   *
   * @throws IOException if there is no such process
   */
  public static long filesMax(long pid) throws IOException {
    Path limits = Path.of("/proc", Long.toString(pid), "limits");
    return figure(Files.readAllLines(limits), "Max open files");
  }

  /**
   * The soft limit with which a process can open so many more files.
   *
   * @throws IOException if there is no such process
   */
  public static int filesMaxFor(long pid, int more) throws IOException {
    BitSet open = new BitSet();
    try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
      files.forEach(file -> open.set(Integer.parseInt(file.getFileName().toString())));
    }
    return filesMaxFor(open, more);
  }

  /** What is limited is the number that a file gets: the lowest that is free. */
  static int filesMaxFor(BitSet open, int more) {
    int max = 0;
    for (int i = 0; i < more; i++) {
      max = open.nextClearBit(max) + 1;
    }
    return max;
  }

  static long cpuMillis(String stat) {
    // The second field is a name in brackets that may hold blanks: count from after it.
    List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).strip().split(" "));
    long user = Long.parseLong(fields.get(USER_TICKS));
    return (user + Long.parseLong(fields.get(KERNEL_TICKS))) * MILLIS_PER_TICK;
  }

  static long bytes(List<String> status, String name) {
    return 1024 * figure(status, name);
  }

  /** The first number behind a name; 0 if it is not there. */
  private static long figure(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .map(line -> line.substring(name.length()).strip().split("\\s+", 2)[0])
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(0);
  }
}
