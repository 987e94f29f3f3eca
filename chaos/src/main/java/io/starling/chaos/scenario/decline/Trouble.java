package io.starling.chaos.scenario.decline;

/** What a node suffers from, more and more. */
enum Trouble {
  /** Its disk gets slow. */
  DISK,
  /** Its container runs short of memory. */
  MEMORY,
  /** Others on its host take its processors. */
  STEAL
}
