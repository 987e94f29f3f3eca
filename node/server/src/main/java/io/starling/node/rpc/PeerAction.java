package io.starling.node.rpc;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** The only actions that a node performs for a peer. The names are part of the peer protocol. */
public enum PeerAction {
  MOVES("moves", false),
  SEGMENTS("segments", false),
  SEGMENT_COSTS("segment-costs", false),
  HISTORY("history", false),
  HOT_KEYS("hotkeys", false),
  DIMENSION_COUNTS("dimension-counts", false),
  DIMENSION_HISTORY("dimension-history", false),
  DECISIONS("decisions", false),
  CHAINS("chains", false),
  LAYOUT("layout", false),
  DEMAND("demand", false),
  SEGMENT_HISTORY("segment-history", false),
  OFFERED_HISTORY("offered-history", false),
  RESTORE_HISTORY("restore-history", true),
  LEVELS("levels", false),
  RAISE_LEVEL("raise-level", true),
  MOVE("move", true),
  DRAIN("drain", true),
  PAUSE_MOVES("pause-moves", true),
  RESUME_MOVES("resume-moves", true);

  private final String wireName;
  private final boolean change;

  PeerAction(String wireName, boolean change) {
    this.wireName = wireName;
    this.change = change;
  }

  public String wireName() {
    return wireName;
  }

  public boolean isChange() {
    return change;
  }

  /** How long the caller waits. A change waits for the control thread and then for the disk. */
  public Duration timeout() {
    return Duration.ofSeconds(change ? 10 : 4);
  }

  static Optional<PeerAction> named(String name) {
    return Arrays.stream(values()).filter(action -> action.wireName.equals(name)).findFirst();
  }
}
