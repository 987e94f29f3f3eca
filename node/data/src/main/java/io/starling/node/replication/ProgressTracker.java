package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.quota.Shortage;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link FollowerProgress} of every member and learner that a primary replicates to. */
final class ProgressTracker {
  /** The bit of the primary itself in a set of holders. */
  static final int SELF_SLOT = 0;

  private final List<FollowerProgress> followers = new ArrayList<>();
  private final List<NodeId> otherMembers;
  private final int majority;
  private final long memberSlots;
  private List<NodeId> next = List.of();
  private int nextSlot = SELF_SLOT + 1;

  ProgressTracker(Configuration configuration, NodeId self) {
    this.majority = configuration.majority();
    this.otherMembers = configuration.othersThan(self);
    otherMembers.forEach(member -> followers.add(new FollowerProgress(member, nextSlot++, false)));
    this.memberSlots = slotsOf(follower -> true) | 1L << SELF_SLOT;
  }

  List<FollowerProgress> all() {
    return followers;
  }

  List<NodeId> otherMembers() {
    return otherMembers;
  }

  List<NodeId> learners() {
    return nodesOf(FollowerProgress::isLearner);
  }

  boolean hasLearners() {
    return followers.size() > otherMembers.size();
  }

  private List<NodeId> nodesOf(Predicate<FollowerProgress> which) {
    List<NodeId> nodes = new ArrayList<>(followers.size());
    for (FollowerProgress follower : followers) {
      if (which.test(follower)) {
        nodes.add(follower.node());
      }
    }
    return List.copyOf(nodes);
  }

  @Nullable FollowerProgress find(NodeId node) {
    for (int i = 0; i < followers.size(); i++) {
      if (followers.get(i).node().equals(node)) {
        return followers.get(i);
      }
    }
    return null;
  }

  /**
   * Adds a learner, unless the node is a recipient already. A slot is never used twice: pending
   * writes remember who held them.
   *
   * @return whether it is a recipient now; false if no slot is left
   */
  boolean addLearner(NodeId node) {
    if (find(node) != null) {
      return true;
    }
    return nextSlot < Long.SIZE && followers.add(new FollowerProgress(node, nextSlot++, true));
  }

  /** Lets go of the learners that are not among these nodes. */
  List<FollowerProgress> retainLearners(List<NodeId> wanted) {
    List<FollowerProgress> dropped = new ArrayList<>(followers);
    dropped.removeIf(follower -> !follower.isLearner() || wanted.contains(follower.node()));
    followers.removeAll(dropped);
    return dropped;
  }

  /** The slots of all members, the primary's included. */
  long memberSlots() {
    return memberSlots;
  }

  /** The slots of all for whom writes are kept, the primary's included. */
  long trackedSlots() {
    long slots = 1L << SELF_SLOT;
    for (int i = followers.size() - 1; i >= 0; i--) {
      slots |= followers.get(i).trackedBit();
    }
    return slots;
  }

  /** Says who shall be a member next. */
  void next(List<NodeId> members) {
    next = members;
  }

  /** The same without learners that are to become nothing more. */
  long awaitedSlots() {
    return slotsOf(it -> it.isTracked() && (!it.isLearner() || next.contains(it.node())))
        | 1L << SELF_SLOT;
  }

  private long slotsOf(Predicate<FollowerProgress> which) {
    long slots = 0;
    for (FollowerProgress follower : followers) {
      if (which.test(follower)) {
        slots |= 1L << follower.slot();
      }
    }
    return slots;
  }

  /**
   * Who takes over from a damaged primary, if without that a majority can be reached: one in sync,
   * or else any. Its opening merges what they hold, and to a damaged copy none may ever be equal.
   */
  Optional<NodeId> successor(Predicate<NodeId> isReachable) {
    List<NodeId> reachable = otherMembers.stream().filter(isReachable).toList();
    return reachable.size() < majority
        ? Optional.empty()
        : Stream.concat(equalMembers().stream().filter(reachable::contains), reachable.stream())
            .findFirst();
  }

  /** The members that equal the primary, but for itself. */
  List<NodeId> equalMembers() {
    return nodesOf(follower -> !follower.isLearner() && follower.isInSync());
  }

  /** Members that equal the primary, itself counted. */
  int membersInSync() {
    int count = 1;
    for (FollowerProgress follower : followers) {
      if (!follower.isLearner() && follower.isInSync()) {
        count++;
      }
    }
    return count;
  }

  boolean allMembersInSync() {
    return membersInSync() == otherMembers.size() + 1;
  }

  boolean allInSync() {
    return slotsOf(follower -> !follower.isInSync()) == 0;
  }

  /** Members that a majority can do without. */
  int spareMembers() {
    return otherMembers.size() + 1 - majority;
  }

  /** Members that refuse writes for want of this. */
  int membersShortOf(Shortage what) {
    int count = 0;
    for (FollowerProgress follower : followers) {
      if (!follower.isLearner() && follower.shortage() == what) {
        count++;
      }
    }
    return count;
  }

  boolean hasShortage() {
    for (int i = followers.size() - 1; i >= 0; i--) {
      if (followers.get(i).shortage() != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether so many members refuse every write that no majority could be found. */
  boolean tooManyDisksFull() {
    return membersShortOf(Shortage.DISK) > spareMembers();
  }

  /** Whether so many members have no room for a value that no majority could be found. */
  boolean tooManyFull() {
    if (!hasShortage()) {
      return false;
    }
    int full = 0;
    for (FollowerProgress follower : followers) {
      if (!follower.isLearner() && follower.shortage() != null) {
        full++;
      }
    }
    return full > spareMembers();
  }
}
