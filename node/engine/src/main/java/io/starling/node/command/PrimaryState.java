package io.starling.node.command;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a segment's primary knows besides its entries. */
public interface PrimaryState {
  WatchTable watches();

  WaitQueues waits();

  default ChangeFeed feed() {
    throw new RefusedException("this segment cannot report its changes");
  }

  /** The running request applies changes that the {@link #feed} has reported before. */
  default void markReported() {}

  /** The error that a command which needs memory would get now; null if it may run. */
  @Nullable Reply memoryRefusal();

  /** Whether so many backups are far over their limits that no script may add data. */
  default boolean areBackupsFull() {
    return false;
  }

  /** The nodes that hold the segment. */
  default List<NodeId> members() {
    return List.of();
  }

  /** Whether every member has room to spare for so many bytes from a segment with those members. */
  default boolean hasHeadroom(long bytes, List<NodeId> sourceMembers, boolean relievesSource) {
    return true;
  }

  /** Such bytes have arrived. */
  default void takeHeadroom(long bytes, List<NodeId> sourceMembers) {}

  /** Whether a request on this key would have to wait for a large one, perhaps for minutes. */
  default boolean isHeldByLargeRequest(DatabaseKey key) {
    return false;
  }

  /** See {@link SegmentView#quietNanos}. */
  default long quietNanos(List<byte[]> keys) {
    return 0;
  }

  /** The accesses to a stored key; null if they cannot be tracked. */
  default @Nullable KeyActivity activityOf(Key stored) {
    return null;
  }

  /** Begins this segment's part of a snapshot. No client's write may be uncommitted. */
  default Reply beginSnapshot(long id) {
    throw new RefusedException("this segment cannot take snapshots");
  }

  /** Whether a change of the layout holds its locks here. It counts as a large request. */
  default boolean isChangingLayout() {
    return false;
  }
}
