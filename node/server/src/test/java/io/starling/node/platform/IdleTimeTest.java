package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleTimeTest {
  @Test
  void countsIdleWaitingAndLowPriorityTimeWhereTheKernelReportsIt(@TempDir Path root)
      throws IOException {
    assertEquals(Double.NaN, IdleTime.seconds(root));
    Path stat = Files.createDirectory(root.resolve("proc")).resolve("stat");
    Files.writeString(stat, "cpu  0 0 0 0 0 0 0 0\n");
    assertEquals(Double.NaN, IdleTime.seconds(root));
    Files.writeString(stat, "cpu  7 100 9 2000 50 3 3 3\ncpu0 1 1 1 1 1 1 1 1\n");
    assertEquals(21.5, IdleTime.seconds(root));
  }
}
