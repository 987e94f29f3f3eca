package io.starling.node.transaction.evaluation;

import io.starling.node.command.LimitExceededException;
import java.time.Duration;

/**
 * Stops a script on a worker that has used both its CPU time and the work that this time nominally
 * allows. One command counts for at most a tenth of either.
 */
final class ScriptClock {
  private static final int NANOS_PER_UNIT = 100;
  private static final int COMMAND_SHARE = 10;

  /** One of the two measures. */
  private static final class Meter {
    private final long max;
    private long last;
    private long used;
    private long commandLeft = Long.MAX_VALUE;

    Meter(long max, long now) {
      this.max = max;
      this.last = now;
    }

    boolean isOverAt(long now) {
      long counted = Math.min(now - last, commandLeft);
      last = now;
      commandLeft -= counted;
      used += counted;
      return used > max;
    }
  }

  private final Duration limit;
  private final Meter cpu;
  private final Meter work;

  ScriptClock(Duration limit, long cpuNanos, long units) {
    this.limit = limit;
    this.cpu = new Meter(limit.toNanos(), cpuNanos);
    this.work = new Meter(limit.toNanos() / NANOS_PER_UNIT, units);
  }

  void enterCommand() {
    cpu.commandLeft = cpu.max / COMMAND_SHARE;
    work.commandLeft = work.max / COMMAND_SHARE;
  }

  void leaveCommand() {
    cpu.commandLeft = Long.MAX_VALUE;
    work.commandLeft = Long.MAX_VALUE;
  }

  /** This CPU time went into fetching data. */
  void skip(long cpuNanos) {
    cpu.last += cpuNanos;
  }

  void check(long cpuNanos, long units) {
    boolean cpuIsOver = cpu.isOverAt(cpuNanos);
    boolean workIsOver = work.isOverAt(units);
    if (cpuIsOver && workIsOver) {
      throw new LimitExceededException(
          "the script used more than %d ms of CPU time (script-time-limit); nothing was changed"
              .formatted(limit.toMillis()));
    }
  }
}
