package io.starling.chaos.simulation.fault;

/** The kinds of things that go wrong. */
public enum FaultKind {
  /** A process dies and comes back after a while. */
  CRASH,
  /** A machine loses power: what was not synced may be lost. */
  POWER_LOSS,
  /** The whole cluster loses power at once; only where each write is synced. */
  BLACKOUT,
  /** A machine gets an empty disk and is another node from then on. */
  WIPE,
  /** A disk fails to sync. */
  FAILING_DISK,
  /** Syncs take long. */
  SLOW_DISK,
  /** A disk has no room for anything new for a while. */
  FULL_DISK,
  /** Some entries of a store cannot be read any more. */
  DAMAGED_DISK,
  /** A process is stopped and goes on later. */
  PAUSE,
  /** Memory runs short: a process says that it will fail soon, and does so or not. */
  MEMORY_SHORTAGE,
  /** Some machines do not reach the others, nor the others them. */
  PARTITION,
  /** The same, but for one machine that reaches all of them. */
  BRIDGE,
  /** A link delivers nothing in one direction. */
  ONE_WAY_PARTITION,
  /** A link is cut again and again, for a moment each time. */
  FLAPPING,
  /** Messages get lost. */
  LOSS,
  /** Messages take long. */
  DELAY,
  /** Messages arrive twice. */
  DUPLICATION,
  /** Messages overtake each other. */
  REORDERING,
  /** A monotonic clock changes its rate. */
  CLOCK_DRIFT,
  /** Somebody sets a wall clock. */
  WALL_CLOCK_JUMP,
  /** A wall clock is far off for a while or for good, whatever else happens to its machine. */
  WRONG_CLOCK,
  /** A machine restarts from a snapshot of its disk that is some seconds old. */
  ROLLBACK,
  /** One machine's disk, processor or network is slow for many seconds, or for over a minute. */
  SLOW_NODE,
  /** Two machines do not reach each other for many seconds. */
  CUT_LINK
}
