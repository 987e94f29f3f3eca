package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kernel's count of this process's disk I/O.
 *
 * <p>{@code write_bytes} grows when a clean page is dirtied, also through a mapping, and {@code
 * read_bytes} when the page cache is missed. {@code wchar} and {@code rchar} would miss mapped
 * files.
 */
public record ProcessIo(long readBytes, long writtenBytes) {
  private static final Pattern COUNTS =
      Pattern.compile("(?m)^read_bytes: (\\d{1,18})\nwrite_bytes: (\\d{1,18})$");

  /**
   * The counts so far; empty if the system has none.
   *
   * @param root of the file system
   */
  public static Optional<ProcessIo> read(Path root) {
    Matcher counts = COUNTS.matcher(KernelFiles.read(root.resolve("proc/self/io")));
    return counts.find()
        ? Optional.of(
            new ProcessIo(Long.parseLong(counts.group(1)), Long.parseLong(counts.group(2))))
        : Optional.empty();
  }
}
