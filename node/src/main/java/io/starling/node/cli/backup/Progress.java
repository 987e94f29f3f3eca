package io.starling.node.cli.backup;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/** Prints how far one step is. A step that ends within two seconds prints nothing. */
final class Progress {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final PrintWriter out;
  private final String step;
  private final String unit;
  private long printedAtNanos = System.nanoTime();

  Progress(PrintWriter out, String step, String unit) {
    this.out = out;
    this.step = step;
    this.unit = unit;
  }

  void update(long done, long expected) {
    long now = System.nanoTime();
    if (now - printedAtNanos >= INTERVAL_NANOS) {
      printedAtNanos = now;
      long total = Math.max(1, Math.max(done, expected));
      out.printf("%s: %,d of %,d %s (%d%%)%n", step, done, total, unit, 100 * done / total);
      out.flush();
    }
  }
}
