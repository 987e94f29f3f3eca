package io.starling.node.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OldGarbageTest {
  private static final long MIB = 1 << 20;

  @Test
  void aPauseWaitsForAsMuchGarbageAsThereIsLife() {
    assertFalse(OldGarbage.isWorthAPause(150 * MIB, 0, 32 * MIB));
    assertTrue(OldGarbage.isWorthAPause(250 * MIB, 30 * MIB, 32 * MIB));
    assertFalse(OldGarbage.isWorthAPause(900 * MIB, 500 * MIB, 32 * MIB));
    assertTrue(OldGarbage.isWorthAPause(1100 * MIB, 500 * MIB, 32 * MIB));
  }

  @Test
  void aHeapThatWasGrantedFromTheStartIsUsed() {
    assertFalse(OldGarbage.isWorthAPause(900 * MIB, 30 * MIB, 2048 * MIB));
  }

  @Test
  void whatLargeValuesLeaveBehindIsCollectedLongBeforeTheHeapIsFull(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms64m",
                // Fixed: JDK 27 would grow it, and a quarter of the values would stay young.
                "-Xmn32m",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                Litterer.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), "it does not end");
      assertEquals(0, process.exitValue(), Files.readString(log));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Drops values that have grown old, and then makes no garbage that would have them collected. */
  static final class Litterer {
    private static final int VALUES = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Litterer() {}

    public static void main(String[] arguments) throws InterruptedException {
      byte[][] values = new byte[VALUES][8 << 20];
      Arrays.fill(values, null);
      Runtime heap = Runtime.getRuntime();
      // A large request is running at the first look, and has ended at the second.
      AtomicInteger looks = new AtomicInteger();
      AtomicInteger warnings = new AtomicInteger();
      OldGarbage.watch(
          () -> looks.incrementAndGet() == 1 ? 100 * MIB : 0, warnings::incrementAndGet);
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (heap.totalMemory() - heap.freeMemory() > 100 * MIB) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError("the values are still there");
        }
        Thread.sleep(50);
      }
      assertEquals(2, warnings.get(), "during the request, and before the collection");
      if (looks.get() < 3) {
        throw new AssertionError("collected before a second look after a large request");
      }
    }
  }
}
