package io.starling.node.platform;

import io.starling.node.kernel.KernelFiles;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kernel's count of pages that await the disk: in this process's cgroup, or on the machine. */
public final class DirtyPages {
  private static final Pattern V1_GROUP =
      Pattern.compile("(?m)^\\d+:(?:[^:]*,)?memory(?:,[^:]*)?:/(.*)$");
  private static final Pattern UNWRITTEN =
      Pattern.compile("(?m)^(?:file_)?(?:dirty|writeback) (\\d{1,18})$");

  private final Path machine;
  private final Path group;

  public DirtyPages() {
    this(Path.of("/"));
  }

  DirtyPages(Path root) {
    machine = root.resolve("proc/meminfo");
    String own = KernelFiles.read(root.resolve("proc/self/cgroup"));
    boolean v1 = V1_GROUP.matcher(own).find();
    Path mount = root.resolve(v1 ? "sys/fs/cgroup/memory" : "sys/fs/cgroup");
    group =
        KernelFiles.cgroups(mount, (v1 ? V1_GROUP : KernelFiles.V2_GROUP).matcher(own)).stream()
            .map(directory -> directory.resolve("memory.stat"))
            .filter(file -> UNWRITTEN.matcher(KernelFiles.read(file)).find())
            .findFirst()
            .orElse(machine);
  }

  /** In bytes; the maximum if it is not known. */
  public long bytes() {
    String text = KernelFiles.read(group);
    if (group.equals(machine)) {
      long underWay = KernelFiles.bytes(text, "Writeback").orElse(0);
      return KernelFiles.bytes(text, "Dirty").orElse(Long.MAX_VALUE - underWay) + underWay;
    }
    long bytes = 0;
    for (Matcher each = UNWRITTEN.matcher(text); each.find(); ) {
      bytes += Long.parseLong(each.group(1));
    }
    return bytes;
  }
}
