package io.starling.node.replication;

import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.Footprint;
import io.starling.node.quota.Headroom;
import io.starling.node.quota.Shortage;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a segment has memory and disk space for a command
 * (docs/design/replication.md#full-members). That must happen before the primary applies it: a
 * write cannot be taken back, and its keys cannot be read or deleted until a majority holds it.
 */
final class SpaceAdmission {
  static final Reply DISKS_FULL =
      Reply.failure(ErrorCode.DISKFULL, "too many replicas are out of disk space");

  static final Reply MEMORY_FULL =
      Reply.failure(ErrorCode.OOM, "too many replicas have reached 'maxmemory'");

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final WriteQueue queue;

  SpaceAdmission(
      ReplicaState replica, ReplicaContext context, ProgressTracker followers, WriteQueue queue) {
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.queue = queue;
  }

  /** Why a write cannot run; null if it can. A removal needs only room in the journals. */
  @Nullable Reply refusal(boolean needsMemory, WriteLevel level) {
    if (!isAnyPeerShort()) {
      return needsMemory ? context.eviction().refusal() : null;
    }
    int spare = level == WriteLevel.ALL ? 0 : followers.spareMembers();
    if (followers.membersShortOf(Shortage.DISK) > spare) {
      return DISKS_FULL;
    }
    if (!needsMemory) {
      return null;
    }
    Reply refusal = backupsRefusal(spare);
    return refusal != null ? refusal : context.eviction().refusal();
  }

  /** Why the backups leave no majority with room for more data; null if they do. */
  @Nullable Reply backupsRefusal() {
    return isAnyPeerShort() ? backupsRefusal(followers.spareMembers()) : null;
  }

  private boolean isAnyPeerShort() {
    return followers.hasShortage() || context.peers().hasShortage();
  }

  /**
   * Whether every member has room to spare for the keys of a transfer.
   *
   * @param relievesSource whether the source's members need no memory for it. Otherwise a group
   *     that has filled them could never leave.
   */
  boolean hasHeadroom(long bytes, List<NodeId> sourceMembers, boolean relievesSource) {
    PeerLiveness peers = context.peers();
    for (NodeId node : replica.configuration().members()) {
      boolean own = node.equals(context.self());
      boolean holdsSource = sourceMembers.contains(node);
      Shortage shortage = own ? context.shortage() : peers.shortageOf(node);
      Headroom headroom = own ? context.headroom() : peers.headroomOf(node);
      boolean fits =
          (relievesSource && holdsSource)
              ? shortage == null || shortage == Shortage.MEMORY
              : shortage == null && headroom.fits(bytes, holdsSource);
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  /** Counts a transfer against the backups until they report again. */
  void takeHeadroom(long bytes, List<NodeId> sourceMembers) {
    PeerLiveness peers = context.peers();
    backups().stream()
        .filter(node -> !sourceMembers.contains(node))
        .forEach(node -> peers.setHeadroom(node, peers.headroomOf(node).less(bytes)));
  }

  private List<NodeId> backups() {
    return replica.configuration().othersThan(context.self());
  }

  /** A member that is away cannot stand in for a full one. */
  private @Nullable Reply backupsRefusal(int spare) {
    int full = 0;
    boolean memory = false;
    for (FollowerProgress follower : followers.all()) {
      Shortage shortage = shortageOf(follower);
      full += shortage == null ? 0 : 1;
      memory |= shortage == Shortage.MEMORY;
    }
    if (full == 0 || full + absentWithRoom() <= spare) {
      return null;
    }
    return memory ? MEMORY_FULL : DISKS_FULL;
  }

  private @Nullable Shortage shortageOf(FollowerProgress follower) {
    if (follower.isLearner()) {
      return null;
    }
    Shortage refusedFor = follower.shortage();
    return refusedFor != null ? refusedFor : context.peers().shortageOf(follower.node());
  }

  private long absentWithRoom() {
    return followers.all().stream()
        .filter(each -> !each.isLearner() && shortageOf(each) == null)
        .filter(each -> !context.peers().isReachable(each.node(), context.nanos()))
        .count();
  }

  /**
   * Why the changes of an evaluated script must be dropped; null if they may be written. As in
   * Redis, a script that has written may go on whatever the limit, so only this bounds its memory.
   */
  @Nullable Reply scriptRefusal(SegmentRequest request, CommandView view) {
    if (request.is(CommandFlag.DENYOOM)) {
      return null;
    }
    Reply refusal = backupsRefusal();
    return refusal != null && CommandTable.runsWritingScript(request.arguments()) && grows(view)
        ? refusal
        : null;
  }

  private boolean grows(CommandView view) {
    CommandView before = replica.view(queue.changes(), view.nowMillis(), () -> false);
    return replica
        .damage()
        .tryRead(() -> Footprint.growth(view.changes(), before.storedEntries()) > 0)
        .orElse(true);
  }
}
