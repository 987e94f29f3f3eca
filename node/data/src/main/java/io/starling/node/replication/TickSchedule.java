package io.starling.node.replication;

import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LeaseSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which replicas of a loop need ticks (docs/design/threads.md#quiescence).
 *
 * <pre>
 * active    -> quiescent: no input since the previous tick, and {@link Replica#hasWork} is false
 * quiescent -> active:    an input, its next timer, or the end of the lease that it granted
 * </pre>
 *
 * An active replica that only reads, writes or waits for a copy is steady, and takes every fifth
 * tick. Any other input, its timer and the end of its lease give it the next one.
 *
 * <p>Deadlines are kept in arrays, so that a tick does not touch the memory of quiescent replicas.
 */
public final class TickSchedule {
  private static final int STEADY_ROUNDS_MAX = 5;

  /** With a short lease, a lost write must be resent before the primary gives up on it. */
  private static final int LEASE_MILLIS_PER_ROUND = 100;

  private final GrantedLeases granted;
  private final int steadyRounds;
  private final BitSet known = new BitSet();
  private final BitSet active = new BitSet();
  private final BitSet hadInput = new BitSet();
  private final BitSet written = new BitSet();
  private final BitSet steady = new BitSet();
  private final BitSet changed = new BitSet();
  private final BitSet primaries = new BitSet();
  private final BitSet backups = new BitSet();

  /** For each round, the segments that sit it out if they are steady. */
  private final BitSet[] sittingOut;

  /** The segments that were active when the current tick began. */
  private BitSet due = new BitSet();

  private long[] timerNanos = {};

  /** No timer or lease ends before this, if it is known. A lease only ever gets longer. */
  private long deadlineNanos;

  private boolean hasDeadline;
  private int swept = -1;
  private int round;
  private @Nullable Runnable onWake;

  TickSchedule(GrantedLeases granted, LeaseSettings lease) {
    this.steadyRounds =
        Math.clamp(lease.length().toMillis() / LEASE_MILLIS_PER_ROUND, 1, STEADY_ROUNDS_MAX);
    this.granted = granted;
    this.sittingOut = new BitSet[steadyRounds];
    Arrays.setAll(sittingOut, _ -> new BitSet());
  }

  void add(int segment) {
    if (segment >= timerNanos.length) {
      timerNanos = Arrays.copyOf(timerNanos, Math.max(segment + 1, 2 * timerNanos.length));
    }
    known.set(segment);
    for (int each = 0; each < steadyRounds; each++) {
      sittingOut[each].set(segment, segment % steadyRounds != each);
    }
    wake(segment);
  }

  /** Must accompany every input that may give a replica work or change its state. */
  void wake(int segment) {
    steady.clear(segment);
    used(segment);
  }

  /** Like {@link #wake}, for an ordinary request or write: a steady replica stays so. */
  void used(int segment) {
    if (!hadInput.get(segment)) {
      hadInput.set(segment);
      active.set(segment);
      wakeLoop();
    }
  }

  void wakeAll() {
    steady.clear();
    active.or(known);
    wakeLoop();
  }

  /** Runs a task once, as soon as the loop needs ticks again. */
  public void onWake(Runnable task) {
    onWake = task;
  }

  /** Ends the loop's sleep, if any. */
  public void wakeLoop() {
    Runnable task = onWake;
    if (task != null) {
      onWake = null;
      task.run();
    }
  }

  /**
   * The replicas to tick now. One more is added in turn, which bounds the harm of a missed wake-up.
   */
  <T> List<T> due(IntFunction<@Nullable T> replicas, long nowNanos) {
    onWake = null;
    round = (round + 1) % steadyRounds;
    if (!hasDeadline || nowNanos - deadlineNanos >= 0) {
      wakeOverdue(nowNanos);
    }
    swept = known.nextSetBit(swept + 1);
    if (swept >= 0 && !active.get(swept)) {
      steady.clear(swept);
      active.set(swept);
    }
    changed.or(active);
    due = (BitSet) active.clone();
    return ticking(replicas);
  }

  private void wakeOverdue(long nowNanos) {
    hasDeadline = false;
    for (int segment = known.nextSetBit(0); segment >= 0; segment = known.nextSetBit(segment + 1)) {
      if (backups.get(segment) || primaries.get(segment)) {
        long atNanos = backups.get(segment) ? granted.lentUntilNanos(segment) : timerNanos[segment];
        if (!hasDeadline || atNanos - deadlineNanos < 0) {
          hasDeadline = true;
          deadlineNanos = atNanos;
        }
        if (nowNanos - atNanos >= 0) {
          active.set(segment);
          steady.clear(segment);
        }
      }
    }
  }

  /** The replicas that were active when this tick began, and do not sit it out. */
  <T> List<T> ticking(IntFunction<@Nullable T> replicas) {
    return select(ticking(), replicas);
  }

  private BitSet ticking() {
    BitSet skipping = (BitSet) steady.clone();
    skipping.and(sittingOut[round]);
    BitSet ticking = (BitSet) due.clone();
    ticking.andNot(skipping);
    return ticking;
  }

  /** Records the state of a replica after its tick. */
  void ticked(int segment, boolean isSteady, boolean isPrimary, boolean isMember) {
    steady.set(segment, isSteady);
    boolean isBackup = isMember && !isPrimary;
    if (primaries.get(segment) != isPrimary || backups.get(segment) != isBackup) {
      primaries.set(segment, isPrimary);
      backups.set(segment, isBackup);
      hasDeadline = false;
    }
  }

  /** Sets when a primary needs its next tick at the latest. */
  void setTimer(int segment, long atNanos) {
    timerNanos[segment] = atNanos;
    if (atNanos - deadlineNanos < 0) {
      deadlineNanos = atNanos;
    }
  }

  /** Whether a replica has had an input since the previous call. */
  boolean takeInput(int segment) {
    boolean had = hadInput.get(segment);
    hadInput.clear(segment);
    return had;
  }

  /** Must accompany every write to the copy of a steady replica. */
  void written(int segment) {
    written.set(segment);
  }

  /** The replicas that were written to since the previous call, and sit out this tick. */
  <T> List<T> takeWritten(IntFunction<@Nullable T> replicas) {
    written.andNot(ticking());
    List<T> taken = select(written, replicas);
    written.clear();
    return taken;
  }

  void quiesce(int segment) {
    active.clear(segment);
  }

  public boolean areAllQuiescent() {
    return active.isEmpty();
  }

  public boolean isQuiescent(int segment) {
    return !active.get(segment);
  }

  /** How long no replica needs a tick, up to a limit. The timers of primaries may be that late. */
  long idleNanos(long nowNanos, long limitNanos) {
    long idle = active.isEmpty() ? limitNanos : 0;
    for (int segment = backups.nextSetBit(0);
        segment >= 0 && idle > 0;
        segment = backups.nextSetBit(segment + 1)) {
      idle = Math.min(idle, granted.lentUntilNanos(segment) - nowNanos);
    }
    return Math.max(0, idle);
  }

  /** The replicas that are not quiescent, by segment. */
  public <T> List<T> active(IntFunction<@Nullable T> replicas) {
    return select(active, replicas);
  }

  /** The replicas that may ask for leases, by segment. */
  public <T> List<T> possiblePrimaries(IntFunction<@Nullable T> replicas) {
    BitSet segments = (BitSet) primaries.clone();
    segments.or(active);
    return select(segments, replicas);
  }

  /** The replicas that have been active since the previous call, by segment. */
  public <T> List<T> takeChanged(IntFunction<@Nullable T> replicas) {
    changed.or(active);
    List<T> taken = select(changed, replicas);
    changed.clear();
    return taken;
  }

  private static <T> List<T> select(BitSet segments, IntFunction<@Nullable T> replicas) {
    List<T> selected = new ArrayList<>(segments.cardinality());
    for (int segment = segments.nextSetBit(0);
        segment >= 0;
        segment = segments.nextSetBit(segment + 1)) {
      T replica = replicas.apply(segment);
      if (replica != null) {
        selected.add(replica);
      }
    }
    return selected;
  }
}
