package io.starling.node.control.balance;

import io.starling.forecast.shed.Urgency;

/** Why a move is proposed, most important first. */
enum Priority {
  /** The segment might not survive the loss of a zone. */
  ZONE,
  /** This node would run out of memory or disk, and refuse writes. */
  CAPACITY,
  /** Requests wait for this node, or a forecast jump of its load would make them. */
  SATURATION,

  /** This node is, or is forecast to be, over its threshold. */
  OVERLOAD,
  /** Another node has far less than its share of the segments. */
  FILL,
  /** This node is busier than the others. */
  SHED;

  static Priority of(Urgency urgency) {
    return urgency.isRelief() ? SATURATION : urgency == Urgency.OVERLOAD ? OVERLOAD : SHED;
  }
}
