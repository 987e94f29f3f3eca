package io.starling.node.cli.demo;

import java.io.PrintWriter;
import java.time.Duration;

/** Prints the demo's progress and counts its checks. Only {@link #mute} is thread-safe. */
public final class Narrator {
  private final PrintWriter out;
  private final long startNanos = System.nanoTime();
  private int checks;
  private int failures;
  private volatile boolean muted;

  public Narrator(PrintWriter out) {
    this.out = out;
  }

  /** Prints text after an empty line. */
  public void heading(String text) {
    print(System.lineSeparator() + text);
  }

  /** Prints a line with the elapsed time. */
  public void say(String text) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    print("%2d:%02d  %s".formatted(elapsed.toMinutes(), elapsed.toSecondsPart(), text));
  }

  void report(Check check) {
    checks++;
    failures += check.passed() ? 0 : 1;
    say((check.passed() ? "PASSED: " : "FAILED: ") + check.text());
  }

  /** Prints the result, and returns whether all checks passed. */
  public boolean summarise() {
    heading(
        failures == 0
            ? "All %d checks passed.".formatted(checks)
            : "%d of %d checks failed.".formatted(failures, checks));
    return failures == 0;
  }

  /** Suppresses all further output. */
  public void mute() {
    muted = true;
  }

  private void print(String line) {
    if (!muted) {
      out.println(line);
      out.flush();
    }
  }
}
