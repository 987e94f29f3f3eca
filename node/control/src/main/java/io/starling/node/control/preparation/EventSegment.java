package io.starling.node.control.preparation;

import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * A segment whose load an event changes.
 *
 * @param now its present CPU load
 * @param then its CPU load at the event's start
 */
public record EventSegment(
    int segment, NodeId primary, List<NodeId> members, long bytes, Cores now, Cores then) {
  /** The cores that a segment takes in each role. */
  public record Cores(double asPrimary, double asBackup) {
    public static final Cores NONE = new Cores(0, 0);

    double inRole(boolean primary) {
      return primary ? asPrimary : asBackup;
    }
  }

  /** The cores that the event adds to all members together. */
  public double rise() {
    return members.stream().mapToDouble(this::riseOn).sum();
  }

  /** The cores that the event adds to a member. */
  double riseOn(NodeId member) {
    return then.inRole(member.equals(primary)) - now.inRole(member.equals(primary));
  }
}
