package io.starling.node.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What this process takes of the machine's memory. */
public final class ResidentMemory {
  private static final Path STATUS = Path.of("/proc/self/status");

  private ResidentMemory() {}

  /** In bytes, mapped files included; what the heap has reserved on systems that do not tell. */
  public static long bytes() {
    return read("VmRSS");
  }

  /** The same without mapped files, which the system takes back when it is short of memory. */
  public static long ownBytes() {
    return read("RssAnon");
  }

  private static long read(String field) {
    long heap = Runtime.getRuntime().totalMemory();
    try {
      return parse(Files.readString(STATUS), field).orElse(heap);
    } catch (IOException unsupported) {
      return heap;
    }
  }

  /** A field of the status file, in bytes. Unlike statm, it does not depend on the page size. */
  static OptionalLong parse(String status, String field) {
    Matcher line = Pattern.compile("(?m)^" + field + ":\\s+(\\d+) kB$").matcher(status);
    return line.find()
        ? OptionalLong.of(1024 * Long.parseLong(line.group(1)))
        : OptionalLong.empty();
  }
}
