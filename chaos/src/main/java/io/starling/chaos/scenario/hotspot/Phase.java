package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.EnumNames;

/** The phases that can be chosen, in the order in which they run. */
enum Phase {
  /** Moves are paused. As a control, it also runs before every other phase. */
  OFF,
  /** Nothing warns of the hot spot. */
  REACTING,
  /** An event announces it shortly before. */
  ANNOUNCED,
  /** Imported history shows that it comes every hour. */
  LEARNED,
  /** Writes overload all three members of the segments, so that passing roles cannot help. */
  COPYING,
  /** The hot spot of {@link #COPYING}, announced by events. */
  COPYING_ANNOUNCED,
  /** The same in imported history. It is last, since its forecast outlasts it. */
  COPYING_LEARNED;

  boolean needsCopies() {
    return compareTo(COPYING) >= 0;
  }

  @Override
  public String toString() {
    return EnumNames.of(this);
  }
}
