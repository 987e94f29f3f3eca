package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProcessUsageTest {
  @Test
  void countsUserAndKernelTimeBehindANameWithBlanksAndBrackets() {
    String stat = "42 (a (b) c) S 1 2 3 4 5 6 7 8 9 10 250 50 0 0 20 0 1";
    assertEquals(3_000, ProcessUsage.cpuMillis(stat));
  }

  @Test
  void readsResidentMemoryInKibibytes() {
    List<String> status = List.of("VmPeak:\t  9 kB", "VmRSS:\t  1234 kB", "RssAnon:\t 7 kB");
    assertEquals(1234 * 1024, ProcessUsage.bytes(status, "VmRSS:"));
  }

  @Test
  void aLimitLeavesRoomForFilesWhoseNumbersAreFree() {
    BitSet open = BitSet.valueOf(new long[] {0b1010_0111});
    assertEquals(0, ProcessUsage.filesMaxFor(open, 0));
    assertEquals(4, ProcessUsage.filesMaxFor(open, 1));
    assertEquals(7, ProcessUsage.filesMaxFor(open, 3));
    assertEquals(9, ProcessUsage.filesMaxFor(open, 4));
  }

  @Test
  void seesThisProcess() throws IOException {
    ProcessUsage usage = ProcessUsage.of(ProcessHandle.current().pid());
    assertTrue(
        usage.cpuMillis() > 0 && usage.residentBytes() > 1 << 20 && usage.files() > 3,
        usage::toString);
  }
}
