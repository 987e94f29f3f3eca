package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.WallClockLedger;
import io.starling.chaos.simulation.world.SkewedClock;
import io.starling.node.ping.ClusterTime;
import io.starling.node.ping.Distrust;
import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.replication.protocol.Now;
import org.jspecify.annotations.Nullable;

/**
 * The wall clock of a machine, which may be wrong for any time, and the time that its processes
 * make of it. Every reading is checked against the true time (I46).
 */
public final class MachineTime {
  /** More than nodes tolerate and a slow answer adds, and less than any wrong clock is off. */
  static final long OFF_MILLIS = 2_000;

  private static final long PROMPT_NANOS = 1_000_000_000;

  private final Machine machine;
  private final SimulationContext context;
  private ClusterTime clusterTime = new ClusterTime(new Now(0, 0), null);
  private @Nullable Distrust stored;
  private long wrongMillis;
  private boolean hasHeardPeer;

  /** Whether the running process has had the evidence of how wrong the clock is. */
  private boolean known = true;

  /** Whether a process has also had the time to store that. */
  private boolean remembered = true;

  MachineTime(Machine machine, SimulationContext context) {
    this.machine = machine;
    this.context = context;
  }

  /** The wall clock is off by so much more from now on, also after restarts; 0 corrects it. */
  public void setWrong(long millis) {
    if (millis != wrongMillis) {
      wrongMillis = millis;
      known &= hasHeardPeer;
      remembered = false;
      ledger().wentWrong(machine.index());
    }
  }

  public boolean isWrong() {
    return wrongMillis != 0;
  }

  /** By how much the time that the process uses is ahead of the true time. */
  public long errorMillis() {
    return now().wallMillis() - trueMillis();
  }

  ClusterTime clusterTime() {
    return clusterTime;
  }

  void processStarted() {
    clusterTime =
        new ClusterTime(ownNow(), context.sabotage().remembersWrongClock() ? stored : null);
    known = remembered;
  }

  void processEnded() {
    hasHeardPeer = false;
  }

  /** The disk is empty, or has returned to a snapshot. */
  void diskReplaced() {
    stored = null;
    remembered = !isWrong();
  }

  /** A peer has told its time, which is of use if that did not take long. */
  void heard(Pong pong) {
    long roundTripNanos = ownNow().monotonicNanos() - pong.sentNanos();
    hasHeardPeer |= roundTripNanos >= 0 && roundTripNanos <= PROMPT_NANOS;
  }

  /** The process has compared the clocks, and stores the result. */
  void compared() {
    stored = clusterTime.distrust();
    if (hasHeardPeer && Math.abs(errorMillis()) <= OFF_MILLIS) {
      known = true;
      remembered = true;
    }
  }

  Now ownNow() {
    Now read = machine.clock().at(context.queue().nowNanos());
    return isWrong() ? new Now(read.monotonicNanos(), read.wallMillis() + wrongMillis) : read;
  }

  /** The times that the process goes by. */
  Now now() {
    Now own = ownNow();
    long millis =
        context.sabotage().followsMajorityTime()
            ? clusterTime.wallMillis(own.monotonicNanos(), own.wallMillis())
            : own.wallMillis();
    long errorMillis = millis - trueMillis();
    ledger().isOff(errorMillis);
    if (Math.abs(errorMillis) > OFF_MILLIS && context.character().keepsClocksRight()) {
      judge(errorMillis);
    }
    return millis == own.wallMillis() ? own : new Now(own.monotonicNanos(), millis);
  }

  /**
   * A process cannot tell whether its clock was set while none ran, so it may be early until a peer
   * answers. Nobody can tell a new clock that is behind from a peer's that is ahead.
   */
  private void judge(long errorMillis) {
    if (!known && wrongMillis < 0) {
      ledger().loseTrueTime();
    } else if (!known || (!hasHeardPeer && errorMillis < 0)) {
      ledger().guessed();
    } else if (!ledger().mayBeMisled()) {
      throw new InvariantViolatedException(
          Invariant.I46,
          InvariantViolatedException.NO_SEGMENT,
          "%s uses a time that is off by %d ms; its clock is off by %d ms"
              .formatted(machine, errorMillis, wrongMillis));
    }
  }

  private long trueMillis() {
    return SkewedClock.WALL_ORIGIN_MILLIS + context.queue().nowNanos() / 1_000_000;
  }

  private WallClockLedger ledger() {
    return context.witness().wallClocks();
  }
}
