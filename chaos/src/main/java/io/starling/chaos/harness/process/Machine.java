package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a server takes for the machine that it runs on: when that was started, and how much of its
 * processors others on the same host have taken. It is the truth until something else is said,
 * which holds from the next start of the server on.
 */
public final class Machine {
  private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";
  private static final String PROCESSORS = "/proc/stat";

  /** The first line of proc(5) is about all processors; the eighth number is what was stolen. */
  private static final Pattern STOLEN = Pattern.compile("^(cpu +(?:\\d+ ){7})\\d+");

  /** Linux tells programs of a hundred ticks a second, whatever its own are. */
  private static final long NANOS_OF_A_TICK = 10_000_000;

  private final Path bootId;
  private final Path processors;
  private List<String> rebooted = List.of();
  private List<String> shared = List.of();
  private List<String> limited = List.of();
  private List<String> contained = List.of();
  private int stolenAt;

  /**
   * @param files where it keeps what it needs: a path to which more is added
   */
  Machine(Path files) {
    this.bootId = Path.of(files + ".boot-id");
    this.processors = Path.of(files + ".stat");
  }

  /** It has been started anew: the kernel has another boot id. Needs root. */
  public void reboot() throws IOException {
    Files.writeString(bootId, UUID.randomUUID() + "\n");
    rebooted = showing(bootId, BOOT_ID);
  }

  /** It has a CPU quota. */
  public void limit(ProcessorLimit quota) {
    limited = quota.prefix();
  }

  /** It has a memory limit, and its JVM these options after all others. */
  public void contain(MemoryLimit limit, String jvmOptions) {
    contained = new ArrayList<>(limit.prefix());
    contained.addAll(List.of("env", "_JAVA_OPTIONS=" + jvmOptions));
  }

  /** Undoes {@link #contain}. */
  public void release() {
    contained = List.of();
  }

  /** Others are on the same host, which have taken nothing yet. Needs root. */
  public void shareHost() throws IOException {
    String told = Files.readString(Path.of(PROCESSORS));
    Matcher line = STOLEN.matcher(told);
    if (!line.find()) {
      throw new IOException(PROCESSORS + " does not report CPU steal time");
    }
    stolenAt = line.end(1);
    Files.writeString(processors, line.group(1) + ticks(0) + told.substring(line.end()));
    shared = showing(processors, PROCESSORS);
  }

  /**
   * The others have had its processors for so long, all in all. It must {@link #shareHost} a host.
   */
  public void stolen(long nanos) throws IOException {
    ByteBuffer digits = StandardCharsets.US_ASCII.encode(ticks(nanos));
    try (FileChannel file = FileChannel.open(processors, StandardOpenOption.WRITE)) {
      int _ = file.write(digits, stolenAt);
    }
  }

  /** Always as wide, so that it can be written over, and a reader never sees half a file. */
  private static String ticks(long nanos) {
    return String.format(Locale.ROOT, "%019d", nanos / NANOS_OF_A_TICK);
  }

  /** How a command is started that sees one file in the place of another. */
  private static List<String> showing(Path file, String place) {
    String command = "mount --bind \"$0\" " + place + " && exec \"$@\"";
    return List.of(
        "unshare", "--mount", "--propagation=slave", "sh", "-c", command, file.toString());
  }

  /** What to put before a command. */
  List<String> prefix() {
    List<String> prefix = new ArrayList<>(rebooted);
    prefix.addAll(shared);
    prefix.addAll(limited);
    prefix.addAll(contained);
    return prefix;
  }
}
