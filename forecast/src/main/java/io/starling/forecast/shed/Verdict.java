package io.starling.forecast.shed;

/** What became of a candidate, and why. */
public enum Verdict {
  TAKEN("taken"),
  TAKEN_IN_BATCH("taken as part of a batch"),
  NOT_CHOSEN("eligible, but another move was chosen"),
  NO_DROP("would not improve the balance"),
  COST_OUTWEIGHS("costs more than it gains"),
  BELOW_BAR("below the minimum gain"),
  NOT_OVER("neither the node nor the segment is persistently over its load threshold"),
  SELF_STANDS_STILL("the node is leaving, or its view of the cluster is unreliable"),
  OUTSIDE_BUDGET("the node has reached its concurrent move limit or move budget"),
  SEGMENT_FROZEN("the segment is in its cooldown after a move"),
  ONE_HOT_KEY("one hot key dominates the load and would make the target as busy"),
  HOT_ON_SATURATED("the node is saturated and sheds only cold segments and primary roles"),
  MEMBER_MISSING("a replica of the segment is unavailable"),
  NOT_IN_SYNC("the target is not in sync"),
  TARGET_REFUSES("the target is draining or leaving"),
  TARGET_DISTRUSTED("the target's status report is unreliable"),
  TARGET_BUSY("a move to the target is in progress or not yet reflected in its load"),
  TARGET_DECLINED("the target recently declined the move"),
  TARGET_FULL("the segment does not fit in the target's memory, disk or reserve"),
  TARGET_TOO_BUSY("the target is at least as busy, or over its own threshold"),
  TARGET_NO_RELIEF("the move is urgent, but the target is busier than average or too distant"),
  TARGET_OVERFILLED("the move would overload the target"),
  ZONE_TAKEN("the move would leave the segment in fewer zones"),
  ALREADY_MOVING("a move of the segment is in progress or planned"),
  NO_RISK_ON_ARRIVAL("no overload that moves can avoid is likely when this move would finish"),
  DEFERRED(
      "would add a risk of overload, or the imbalance has not lasted long enough for this move"),
  /** Not produced; kept for programs that name it. */
  BACKED_OFF("the load is noisy, and the imbalance has not lasted long enough"),
  SPACE_GOES_FIRST("copies that free space go first"),
  TARGET_FILLS_FIRST("the target would be full before this node"),
  REQUEST_IGNORED("the segment's primary did not carry out a recent request to move it"),
  TARGET_LOOP_FULL("the move would overload one of the target's event loops"),
  TARGET_FAR("the target is far from a majority, and nearer members can carry the role"),
  DOMINANT("the segment has most of the load, and would take the overload along"),
  RULE_WAITS("eligible, but the rule waits");

  private final String text;

  Verdict(String text) {
    this.text = text;
  }

  /** In words, for people. */
  public String text() {
    return text;
  }
}
