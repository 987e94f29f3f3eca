package io.starling.chaos.simulation.check;

import java.time.Duration;
import java.util.BitSet;

/** How far the wall clocks of a cluster have ever been apart, and whether nodes could tell why. */
public final class WallClockLedger {
  private final BitSet everWrong = new BitSet();
  private long lowestMillis = Long.MAX_VALUE;
  private long highestMillis = Long.MIN_VALUE;
  private boolean guessed;
  private boolean trueTimeLost;

  /** A clock is off by so much now. */
  public void isOff(long millis) {
    lowestMillis = Math.min(lowestMillis, millis);
    highestMillis = Math.max(highestMillis, millis);
  }

  /** The clock of this machine is set far off. */
  public void wentWrong(int machine) {
    everWrong.set(machine);
  }

  /** A node has used a wrong time for lack of evidence. */
  public void guessed() {
    guessed = true;
  }

  /** From now on, a wrong clock may rightly prevail. */
  public void loseTrueTime() {
    trueTimeLost = true;
  }

  /** A guess misleads only a node that has had reason to distrust its own clock too. */
  public boolean mayBeMisled() {
    return trueTimeLost || (guessed && everWrong.cardinality() > 1);
  }

  /** Between any two clocks, at any two times; they show whole milliseconds. */
  public Duration apart() {
    return Duration.ofMillis(Math.max(0, highestMillis - lowestMillis) + 1);
  }
}
