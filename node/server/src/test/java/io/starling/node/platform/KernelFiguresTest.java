package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.history.WaitedNanos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KernelFiguresTest {
  @TempDir private Path root;
  private KernelFigures kernel;

  @BeforeEach
  void look() {
    kernel = new KernelFigures(root);
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private static String pressure(long someMicros, long fullMicros) {
    return String.format(
        Locale.ROOT,
        """
        some avg10=0.00 avg60=0.00 avg300=0.00 total=%d
        full avg10=0.00 avg60=0.00 avg300=0.00 total=%d
        """,
        someMicros,
        fullMicros);
  }

  /** Waits for a processor, as the kernel tells of a group. */
  private void waits(String place, long micros) throws IOException {
    write(place, pressure(micros, 0));
  }

  @Test
  void saysNothingWhereTheSystemDoes() {
    assertEquals(0, kernel.stolenNanos());
    assertEquals(0, kernel.memoryUsed());
    assertEquals(WaitedNanos.NONE, kernel.waited());
  }

  @Test
  void readsWhatTheHostHasStolen() throws IOException {
    write("proc/stat", "cpu  10 20 30 40 50 60 70 800 90 100\ncpu0 1 2 3 4 5 6 7 8 9 10\n");
    assertEquals(8_000_000_000L, kernel.stolenNanos());
  }

  /** A container may use fewer; what the host steals is that of all. */
  @Test
  void countsTheProcessorsOfTheMachine() throws IOException {
    assertEquals(1, kernel.processors(), "where the system does not tell");
    write("proc/stat", "cpu  1 2\ncpu0 1 2\ncpu1 1 2\ncpu10 1 2\nintr 5\n");
    assertEquals(3, kernel.processors());
  }

  @Test
  void countsMemoryThatOthersHave() throws IOException {
    write("proc/meminfo", "MemTotal:       1000 kB\nMemFree: 50 kB\nMemAvailable:    100 kB\n");
    assertEquals(0.9, kernel.memoryUsed(), 1e-9);
  }

  /** So it is in a container, which sees its own group as the root of all. */
  @Test
  void findsTheGroupOfAContainer() throws IOException {
    write("proc/self/cgroup", "0::/\n");
    waits("sys/fs/cgroup/cpu.pressure", 100);
    assertEquals(0, kernel.waited().processor());
    waits("sys/fs/cgroup/cpu.pressure", 350);
    assertEquals(250_000, kernel.waited().processor());
  }

  @Test
  void followsTheProcessIntoAnotherGroup() throws IOException {
    write("proc/self/cgroup", "0::/first\n");
    waits("sys/fs/cgroup/unified/first/cpu.pressure", 100);
    waits("sys/fs/cgroup/unified/second/cpu.pressure", 70_000);
    assertEquals(0, kernel.waited().processor());
    write("proc/self/cgroup", "0::/second\n");
    assertEquals(0, kernel.waited().processor(), "what passed there before is not its own");
    waits("sys/fs/cgroup/unified/second/cpu.pressure", 70_001);
    assertEquals(1_000, kernel.waited().processor());
  }

  @Test
  void takesTheWholeMachineWhereNoGroupTells() throws IOException {
    write("proc/pressure/memory", pressure(10, 5));
    write("proc/pressure/io", pressure(10, 5));
    assertEquals(WaitedNanos.NONE, kernel.waited());
    write("proc/pressure/memory", pressure(11, 5));
    write("proc/pressure/io", pressure(12, 8));
    assertEquals(new WaitedNanos(0, 1_000, 3_000), kernel.waited());
  }
}
