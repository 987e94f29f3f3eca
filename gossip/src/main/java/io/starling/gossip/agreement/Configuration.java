package io.starling.gossip.agreement;

import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Who serves a segment during one epoch.
 *
 * @param segment index of the segment
 * @param epoch place in the segment's chain of configurations, from 1 on
 * @param primary the member that orders the writes
 * @param members all that hold a copy and vote, in ascending order, without duplicates
 * @param featureLevel the formats and the replication protocol of this epoch
 * @param foundingCopies the members that a new segment needs before it accepts writes; 0 from the
 *     first configuration that has them, even if a later one has fewer
 */
public record Configuration(
    int segment,
    long epoch,
    NodeId primary,
    List<NodeId> members,
    int featureLevel,
    int foundingCopies) {
  /** Most members that a configuration may have. */
  public static final int MEMBERS_MAX = 15;

  /** A forced configuration skips more than this many epochs. */
  public static final long FORCED_EPOCH_GAP = 1_000_000;

  /** Twice the epochs that a segment may go through between the snapshots of its members' disks. */
  private static final long RESTART_GAP_MIN = 1_000;

  private static final long RESTART_GAP_MAX = FORCED_EPOCH_GAP / 10;

  /** Restarts use up no more than half of the epochs that stored entries have room for. */
  private static final long RESTART_EPOCH_MAX = Integer.MAX_VALUE / 2;

  public Configuration {
    members = List.copyOf(new TreeSet<>(members));
    if (foundingCopies < 0 || foundingCopies > MEMBERS_MAX) {
      throw new IllegalArgumentException(
          "invalid configuration: " + foundingCopies + " founding copies");
    }
    if (members.size() >= foundingCopies) {
      foundingCopies = 0;
    }
    if (segment < 0 || epoch < 1) {
      throw new IllegalArgumentException(
          "invalid configuration: segment " + segment + ", epoch " + epoch);
    }
    if (!FeatureLevel.isSupported(featureLevel)) {
      throw new IllegalArgumentException("invalid configuration: feature level " + featureLevel);
    }
    if (members.size() > MEMBERS_MAX || !members.contains(primary)) {
      throw new IllegalArgumentException(
          "invalid configuration: primary "
              + primary
              + " with "
              + members.size()
              + " members "
              + members);
    }
  }

  /** A configuration that accepts writes with any number of members. */
  public Configuration(
      int segment, long epoch, NodeId primary, List<NodeId> members, int featureLevel) {
    this(segment, epoch, primary, members, featureLevel, 0);
  }

  /** A configuration at feature level 1. */
  public Configuration(int segment, long epoch, NodeId primary, List<NodeId> members) {
    this(segment, epoch, primary, members, FeatureLevel.STRINGS);
  }

  /** The first configuration of a segment, whose only member is the founder of the cluster. */
  public static Configuration first(
      int segment, NodeId founder, int featureLevel, int foundingCopies) {
    return new Configuration(segment, 1, founder, List.of(founder), featureLevel, foundingCopies);
  }

  /** Whether the segment still waits for its {@link #foundingCopies}, and is therefore empty. */
  public boolean isFounding() {
    return foundingCopies > 0;
  }

  /** The next configuration, with the same nodes at a feature level that is no lower. */
  public Configuration withFeatureLevel(int next) {
    return new Configuration(
        segment, epoch + 1, primary, members, Math.max(featureLevel, next), foundingCopies);
  }

  /** The next configuration, with the same members and this one of them as the primary. */
  public Configuration withPrimary(NodeId next) {
    return new Configuration(segment, epoch + 1, next, members, featureLevel, foundingCopies);
  }

  /**
   * Like {@link #withPrimary}, for a proposer that has seen no primary at work since it started.
   * Its disk may be a snapshot, so it skips the epochs that a later snapshot of another member may
   * know (docs/design/rollbacks.md#epochs).
   *
   * @param diskAge the time since the disk was last written. An older one skips further, since that
   *     later snapshot may be from after another restart
   */
  public Configuration afterRestart(NodeId next, Duration diskAge) {
    long forAge = (long) (100 * Math.sqrt(Math.max(0, diskAge.toMillis()) / 1000.0));
    long gap = skipsAfterRestart() ? Math.min(RESTART_GAP_MIN + forAge, RESTART_GAP_MAX) : 1;
    return new Configuration(segment, epoch + gap, next, members, featureLevel, foundingCopies);
  }

  /**
   * Whether {@link #afterRestart} skips epochs. The first is never opened, so it has no past. A
   * sole member decides without a witness, so its rolled-back disk must not supersede a running
   * cluster.
   */
  public boolean skipsAfterRestart() {
    return featureLevel >= FeatureLevel.RESTORABLE
        && members.size() > 1
        && epoch > 1
        && epoch < RESTART_EPOCH_MAX;
  }

  /** Whether the members may decide that configuration as the next one. */
  boolean mayPrecede(Configuration next) {
    long gap = next.epoch - epoch;
    return next.segment == segment
        && (gap == 1 || (skipsAfterRestart() && gap >= RESTART_GAP_MIN && gap <= RESTART_GAP_MAX));
  }

  /** The next configuration, with other members. */
  public Configuration withMembers(NodeId nextPrimary, List<NodeId> nextMembers) {
    return new Configuration(
        segment, epoch + 1, nextPrimary, nextMembers, featureLevel, foundingCopies);
  }

  /**
   * The configuration that an operator forces after this one has lost its majority.
   *
   * <p>Its epoch is far above any that the lost majority can have reached unseen. It also grows
   * with the number of removed nodes, so it supersedes a configuration that an earlier recovery
   * forced on a node that was then lost too.
   *
   * @param removedNodes how many nodes have ever been removed from the cluster
   * @throws ArithmeticException if the epoch would not fit the 32 bits that stored entries have for
   *     it
   */
  public Configuration forced(NodeId nextPrimary, List<NodeId> nextMembers, int removedNodes) {
    long gaps = Math.max(epoch / FORCED_EPOCH_GAP + 2, 2L * removedNodes);
    return new Configuration(
        segment, Math.toIntExact(gaps * FORCED_EPOCH_GAP), nextPrimary, nextMembers, featureLevel);
  }

  /** Whether a configuration was {@link #forced} between an earlier epoch and this one. */
  public boolean wasForcedSince(long earlierEpoch) {
    return epoch - earlierEpoch > FORCED_EPOCH_GAP;
  }

  /** Whether epochs were skipped {@link #afterRestart} since an earlier one, or a few before it. */
  public boolean wasRestartedSince(long earlierEpoch) {
    return featureLevel >= FeatureLevel.RESTORABLE && epoch - earlierEpoch > RESTART_GAP_MIN / 2;
  }

  public boolean hasMember(NodeId node) {
    return members.contains(node);
  }

  /** The members but for one node. */
  public List<NodeId> othersThan(NodeId node) {
    List<NodeId> others = new ArrayList<>(members);
    others.remove(node);
    return List.copyOf(others);
  }

  /** How many members are more than half of them. */
  public int majority() {
    return members.size() / 2 + 1;
  }

  /**
   * Written out: appends and leases ask it, and their compiled code would be discarded when the
   * code that all records share first meets a new epoch.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Configuration that
        && segment == that.segment
        && epoch == that.epoch
        && featureLevel == that.featureLevel
        && foundingCopies == that.foundingCopies
        && primary.equals(that.primary)
        && members.equals(that.members);
  }

  @Override
  public int hashCode() {
    return Objects.hash(segment, epoch, primary, members, featureLevel, foundingCopies);
  }

  @Override
  public String toString() {
    return "segment " + segment + " epoch " + epoch + " primary " + primary + " members " + members;
  }
}
