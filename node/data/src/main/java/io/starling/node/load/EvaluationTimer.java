package io.starling.node.load;

import io.starling.node.command.Command;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the CPU time that one event loop spends evaluating expensive requests, by segment.
 *
 * <p>Every request counts its work units, but the time of a unit varies severalfold between
 * workloads, and reading a thread's CPU clock is a system call. So a sample of each segment's
 * requests is timed, and their time per unit prices the others. Belongs to its loop.
 */
public final class EvaluationTimer {
  /** A request with less work costs about as much as a plain command, and is only counted. */
  public static final long UNITS_MIN = 48;

  private static final double NOMINAL_NANOS_PER_UNIT = 100;
  private static final long UNITS_BETWEEN_SAMPLES = 10_000;

  /** Requests that may fail to give a sample before another command is chosen. */
  private static final int ATTEMPTS_MAX = 8;

  /** The weight that earlier samples keep at each new one. */
  private static final double DECAY = 0.75;

  private final LongSupplier cpuNanos;
  private final @Nullable Account[] accounts;

  private final Account coordination = new Account();
  private final TreeMap<Integer, Long> coordinatedNanos = new TreeMap<>();

  /**
   * @param cpuNanos the CPU time of the loop's thread; always 0 if it is unknown
   */
  public EvaluationTimer(int segments, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.accounts = new Account[segments];
  }

  /** Returns the start time if this request is timed, otherwise 0. */
  public long begin(int segment, @Nullable Command command) {
    Account account = accounts[segment];
    return account != null && account.wants(command) ? cpuNanos.getAsLong() : 0;
  }

  /**
   * Books a request of at least {@link #UNITS_MIN}, with the result of {@link #begin}. Returns its
   * time.
   */
  public long end(int segment, @Nullable Command command, long units, long began) {
    Account account = accounts[segment];
    if (account == null) {
      account = new Account();
      accounts[segment] = account;
    }
    long nanos = account.book(units, began);
    if (account.isSampleDue()) {
      account.want(command);
    }
    return nanos;
  }

  /** Like {@link #begin}, for a coordinator's evaluation of a transaction. */
  public long beginCoordination() {
    return coordination.isSampleDue() ? cpuNanos.getAsLong() : 0;
  }

  /** Books a coordinator's evaluation to its segments in equal parts. Returns its time. */
  public long endCoordination(List<Integer> segments, long units, long began) {
    long nanos = coordination.book(Math.max(UNITS_MIN, units), began);
    bookCoordination(segments, nanos);
    return nanos;
  }

  /** The same for a time that was measured elsewhere. */
  public void bookCoordination(List<Integer> segments, long nanos) {
    for (Integer segment : segments) {
      coordinatedNanos.merge(segment, nanos / segments.size(), Long::sum);
    }
  }

  /** The total so far. */
  public long evaluatedNanos(int segment) {
    Account account = accounts[segment];
    return account == null ? 0 : account.totalNanos;
  }

  /** A copy of the totals so far, by segment. */
  public SortedMap<Integer, Long> coordinatedNanos() {
    return new TreeMap<>(coordinatedNanos);
  }

  private final class Account {
    private double sampledNanos;
    private double sampledUnits;
    private long unitsSinceSample;
    private long totalNanos;
    private @Nullable Command wanted;
    private int attemptsLeft;

    /** Only a command that was expensive is timed, so that plain ones never read the clock. */
    void want(@Nullable Command command) {
      if (--attemptsLeft <= 0) {
        wanted = command;
        attemptsLeft = ATTEMPTS_MAX;
      }
    }

    boolean wants(@Nullable Command command) {
      if (attemptsLeft == 0 || wanted == null || command == null || wanted.id() != command.id()) {
        return false;
      }
      attemptsLeft--;
      return true;
    }

    boolean isSampleDue() {
      return unitsSinceSample >= UNITS_BETWEEN_SAMPLES;
    }

    /** Returns the request's measured or estimated time. */
    long book(long units, long began) {
      long nanos;
      if (began == 0) {
        double price = sampledUnits > 0 ? sampledNanos / sampledUnits : NOMINAL_NANOS_PER_UNIT;
        nanos = Math.round(units * price);
      } else {
        nanos = cpuNanos.getAsLong() - began;
        sampledNanos = DECAY * sampledNanos + nanos;
        sampledUnits = DECAY * sampledUnits + units;
        unitsSinceSample = 0;
        attemptsLeft = 0;
      }
      unitsSinceSample += units;
      totalNanos += nanos;
      return nanos;
    }
  }
}
