package io.starling.node.replication;

import io.starling.node.command.KeyActivity;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.transaction.participant.RecentChanges;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells the watches and blocked clients of one primary what its commands change. */
final class KeyObservers implements PrimaryState {
  private final Replica replica;
  private final ReplicaContext context;
  private final WriteQueue queue;
  private final SpaceAdmission space;
  private final RecentChanges recentChanges;
  private final WatchTable watches;
  private final WaitQueues waits;

  /**
   * Until a table is handed out both are empty, and looking at them would only cost cache misses.
   */
  private boolean inUse;

  KeyObservers(
      Replica replica,
      ReplicaContext context,
      WriteQueue queue,
      RecentChanges recentChanges,
      SpaceAdmission space) {
    this.replica = replica;
    this.context = context;
    this.queue = queue;
    this.recentChanges = recentChanges;
    this.space = space;
    this.watches = new WatchTable(replica.configuration().epoch(), context::nanos);
    this.waits =
        new WaitQueues(
            context::nanos,
            waiter -> context.output().commandServices().wake(waiter),
            (key, type) -> mayHold(key, header -> header.type() == type));
  }

  @Override
  public @Nullable KeyActivity activityOf(Key stored) {
    return context.eviction().activityOf(stored, context.nanos());
  }

  @Override
  public long quietNanos(List<byte[]> keys) {
    return recentChanges.quietNanos(keys, context.nanos());
  }

  @Override
  public Reply beginSnapshot(long id) {
    return context
        .output()
        .commandServices()
        .beginSnapshot(
            id, new SegmentCut(replica.segment(), replica.ownCopy(), context.now().wallMillis()));
  }

  @Override
  public WatchTable watches() {
    inUse = true;
    return watches;
  }

  @Override
  public WaitQueues waits() {
    inUse = true;
    replica.wake();
    return waits;
  }

  @Override
  public @Nullable Reply memoryRefusal() {
    return space.refusal(/* needsMemory= */ true, WriteLevel.QUORUM);
  }

  @Override
  public boolean areBackupsFull() {
    return space.backupsRefusal() != null;
  }

  /** A command was evaluated. Its reply is held until {@link #afterWrite}. */
  void beforeWrite(CommandView view, boolean wrote, Waiter reply) {
    reply.expect();
    if (wrote && inUse && !(watches.isEmpty() && waits.isEmpty())) {
      view.forEachChangedKey(
          (database, key, removed) -> {
            DatabaseKey changed = new DatabaseKey(database, key);
            watches.changed(changed);
            waits.changed(changed);
          });
    }
  }

  /** Its changes, if any, are visible to later commands. */
  void afterWrite(CommandView view, boolean awaitWoken, Waiter reply) {
    if (!inUse) {
      reply.committed();
      return;
    }
    int replaced = view.replacedDatabases();
    if (replaced != 0) {
      watches.replaced(replaced, key -> mayHold(key, header -> true));
      waits.replaced(replaced);
    }
    WakeChain woken = waits.settle();
    if (woken != null && awaitWoken) {
      woken.whenDone(reply::committed);
    } else {
      reply.committed();
    }
  }

  /** True for a damaged entry: a needless abort or wake-up is harmless. */
  private boolean mayHold(DatabaseKey key, Predicate<EntryHeader> wanted) {
    return replica
        .repair()
        .soundly(
            () -> {
              EntryHeader header =
                  replica
                      .view(queue.changes(), context.now().wallMillis(), () -> false)
                      .peek(key.database(), key.key());
              return header != null && wanted.test(header);
            })
        .orElse(true);
  }

  void tick() {
    if (inUse) {
      watches.tick();
      waits.tick();
    }
  }

  boolean hasWork() {
    return inUse && (watches.hasWork() || waits.hasWork());
  }
}
