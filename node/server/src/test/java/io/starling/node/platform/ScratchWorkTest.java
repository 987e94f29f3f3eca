package io.starling.node.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class ScratchWorkTest {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchWorkTest.class);
  private static final long MILLI = 1_000_000;

  private final ScratchWork work = new ScratchWork();

  private static void spin(long nanos) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long end = threads.getCurrentThreadCpuTime() + nanos;
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }

  /** In a thread of its own, which inherits the group. */
  private static void inChild(Runnable task) {
    CompletableFuture.runAsync(task, child -> new Thread(child).start()).join();
  }

  @Test
  void countsTheTimeOfOtherThreadsOnly() throws InterruptedException {
    ThreadGroup group = work.begin();
    long before = work.ownCpuNanos();
    try {
      Runnable measured =
          () -> {
            spin(600 * MILLI);
            long _ = work.ownCpuNanos();
          };
      Thread.ofPlatform().group(group).start(() -> inChild(measured)).join();
      spin(100 * MILLI);
    } finally {
      work.end();
    }
    long millis = (work.ownCpuNanos() - before) / MILLI;
    assertTrue(millis >= 100 && millis < 600, millis + " ms");
  }

  @Test
  void keepsItsThreadsOutOfTheLog() throws InterruptedException {
    PrintStream original = System.err;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    PrintStream log = new PrintStream(written, true, UTF_8);
    System.setErr(log);
    try {
      Runnable noise = () -> LOG.error("said by scratch", new IllegalStateException("said too"));
      Thread.ofPlatform().group(work.begin()).start(() -> inChild(noise)).join();
      LOG.error("said by the node");
      work.end();
      assertSame(log, System.err);
    } finally {
      System.setErr(original);
    }
    assertEquals(
        List.of("said by the node"),
        written
            .toString(UTF_8)
            .lines()
            .filter(line -> line.contains("said"))
            .map(line -> line.substring(line.indexOf("said")))
            .toList());
  }
}
