package io.starling.node.replication.throttle;

import io.starling.node.replication.protocol.LoadSettings;

/**
 * Bounds how many copies a loop is filled with at a time: each source sees only what it sends
 * itself, and twenty of them would bring their frames before all else that a loop has to do. Who
 * gets no turn asks again; nothing of it waits here.
 *
 * <p>Turns are not given back: who has one says so in each round, so that none can get lost.
 */
public final class LoadTurns {
  private final LoadSettings settings;
  private int taken;
  private int held;

  public LoadTurns(LoadSettings settings) {
    this.settings = settings;
  }

  /** Whether a copy of so many bytes holds up no others. */
  public boolean isSmall(long bytes) {
    return bytes < settings.smallBytes();
  }

  /** A copy of so many bytes is being filled, or about to be. */
  public void holds(long bytes) {
    held += isSmall(bytes) ? 0 : 1;
  }

  /** Everybody has said what he holds. */
  public void endRound() {
    taken = held;
    held = 0;
  }

  /** Whether another copy of so many bytes may begin to come. */
  public boolean tryTake(long bytes) {
    if (isSmall(bytes)) {
      return true;
    }
    if (taken >= settings.atATime()) {
      return false;
    }
    taken++;
    return true;
  }
}
