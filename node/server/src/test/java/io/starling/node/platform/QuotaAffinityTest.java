package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The main thread, which waits and so stays on its processor, stands for the event loop. */
@EnabledOnOs(OS.LINUX)
final class QuotaAffinityTest {
  private static final int ANY = 1024;

  private final int waiting = (int) ProcessHandle.current().pid();

  /** Of the eight processors of the cpuset. */
  private long taskset = 0xff;

  /** By thread, the number of processors that it was last given. */
  private final Map<Integer, Integer> processors = new TreeMap<>();

  private final Scheduling.LibC libc =
      new Scheduling.LibC() {
        @Override
        public int setpriority(int which, int who, int priority) {
          throw new UnsupportedOperationException();
        }

        @Override
        public int sched_getscheduler(int who) {
          throw new UnsupportedOperationException();
        }

        @Override
        public int sched_setscheduler(int who, int policy, int[] priority) {
          throw new UnsupportedOperationException();
        }

        @Override
        public int sched_getaffinity(int who, long bytes, long[] mask) {
          Arrays.fill(mask, 0);
          mask[0] = who == 0 ? 0xff : taskset;
          return 0;
        }

        @Override
        public int sched_setaffinity(int who, long bytes, long[] mask) {
          if (who != 0) {
            processors.put(who, Arrays.stream(mask).mapToInt(Long::bitCount).sum());
          }
          return 0;
        }
      };

  private static int self() throws IOException {
    Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self"));
    return Integer.parseInt(thread.getFileName().toString());
  }

  /** Forgets them, since threads may end. */
  private Set<Integer> takeCounts() {
    Set<Integer> counts = new TreeSet<>(processors.values());
    processors.clear();
    return counts;
  }

  @Test
  void allThreadsAreBoundAndOnlyTheLoopIsFreedNowAndThen() throws IOException {
    try (QuotaAffinity affinity = new QuotaAffinity(libc, waiting)) {
      affinity.bind();
      assertTrue(processors.keySet().containsAll(Set.of(self(), waiting)));
      assertEquals(Set.of(1), takeCounts());
      affinity.freeLoop();
      assertEquals(Map.of(waiting, ANY), processors);
      affinity.bind();
      assertEquals(Map.of(waiting, 1), processors);
    }
    assertEquals(Set.of(ANY), takeCounts());
  }

  @Test
  void anOperatorsMaskIsRestored() throws IOException {
    taskset = 0x7;
    try (QuotaAffinity affinity = new QuotaAffinity(libc, waiting)) {
      affinity.bind();
      assertEquals(Set.of(1), takeCounts());
      affinity.freeLoop();
      assertEquals(Set.of(3), takeCounts());
      affinity.bind();
    }
    assertEquals(Set.of(3), takeCounts());
  }

  @Test
  void nothingChangesUntilItIsBound() throws IOException {
    try (QuotaAffinity affinity = new QuotaAffinity(libc, waiting)) {
      affinity.freeLoop();
      affinity.release();
    }
    assertEquals(Set.of(), takeCounts());
  }
}
