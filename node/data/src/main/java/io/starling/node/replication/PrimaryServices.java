package io.starling.node.replication;

import io.starling.node.command.KeyActivity;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.observers.KeyObservers;
import io.starling.node.observers.ObservedSegment;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What commands and {@link KeyObservers} may ask of a primary, besides its entries. */
final class PrimaryServices implements PrimaryState, ObservedSegment {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final WriteQueue queue;
  private final SegmentLocks locks;
  private final SpaceAdmission space;
  private final KeyObservers observers;

  PrimaryServices(
      ReplicaState replica,
      ReplicaContext context,
      WriteQueue queue,
      SegmentLocks locks,
      SpaceAdmission space) {
    this.replica = replica;
    this.context = context;
    this.queue = queue;
    this.locks = locks;
    this.space = space;
    this.observers = new KeyObservers(this, replica.segment(), replica.configuration().epoch());
  }

  KeyObservers observers() {
    return observers;
  }

  @Override
  public WatchTable watches() {
    return observers.watches();
  }

  @Override
  public WaitQueues waits() {
    return observers.waits();
  }

  @Override
  public KeyActivity activityOf(Key stored) {
    return context.eviction().activityOf(replica.segment(), stored, context.nanos());
  }

  @Override
  public long quietNanos(List<byte[]> keys) {
    return locks.recentChanges().quietNanos(keys, context.nanos());
  }

  @Override
  public boolean isHeldByLargeRequest(DatabaseKey key) {
    return locks.hasLargeGrant()
        && locks.isLockedByLarge(
            replica
                .view(queue.changes(), context.now().wallMillis(), () -> false)
                .storedKey(key.database(), key.key()));
  }

  @Override
  public boolean isChangingLayout() {
    return locks.isLockedByLarge(StoredKeys.LAYOUT_LOCK);
  }

  @Override
  public Reply beginSnapshot(long id) {
    SegmentCut cut =
        new SegmentCut(replica.segment(), replica.ownCopy(), context.now().wallMillis());
    return context.output().commandServices().beginSnapshot(id, cut);
  }

  @Override
  public @Nullable Reply memoryRefusal() {
    return space.refusal(/* needsMemory= */ true, WriteLevel.QUORUM);
  }

  @Override
  public boolean areBackupsFull() {
    return space.backupsRefusal() != null;
  }

  @Override
  public List<NodeId> members() {
    return replica.configuration().members();
  }

  @Override
  public boolean hasHeadroom(long bytes, List<NodeId> sourceMembers, boolean relievesSource) {
    return space.hasHeadroom(bytes, sourceMembers, relievesSource);
  }

  @Override
  public void takeHeadroom(long bytes, List<NodeId> sourceMembers) {
    space.takeHeadroom(bytes, sourceMembers);
  }

  @Override
  public long nanos() {
    return context.nanos();
  }

  @Override
  public boolean mayHold(DatabaseKey key, Predicate<EntryHeader> matches) {
    return replica
        .damage()
        .tryRead(() -> {
          EntryHeader header =
              replica
                  .view(queue.changes(), context.now().wallMillis(), () -> false)
                  .peek(key.database(), key.key());
          return header != null && matches.test(header);
        })
        .orElse(true);
  }

  @Override
  public void wake() {
    replica.wake();
  }

  @Override
  public void wakeClient(WaiterId client) {
    context.output().commandServices().wake(client);
  }

  @Override
  public ChangeFeed feed() {
    return observers.feed();
  }

  @Override
  public void markReported() {
    observers.markReported();
  }

  @Override
  public void sendNotice(NodeId to, ChangeNotice notice) {
    context.output().commandServices().sendNotice(to, notice);
  }
}
