package io.starling.node.observers;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.keyspace.CommandView;
import org.jspecify.annotations.Nullable;

/** The watches and blocked clients of one primary, for one epoch. */
public final class KeyObservers {
  private final ObservedSegment segment;
  private final WatchTable watches;
  private final WaitQueues waits;

  /**
   * Until a table is handed out both are empty, and looking at them would only cost cache misses.
   */
  private boolean inUse;

  public KeyObservers(ObservedSegment segment, long epoch) {
    this.segment = segment;
    this.watches = new WatchTable(epoch, segment::nanos);
    this.waits =
        new WaitQueues(
            segment::nanos,
            segment::wakeClient,
            (key, type) -> segment.mayHold(key, header -> header.type() == type));
  }

  public WatchTable watches() {
    inUse = true;
    return watches;
  }

  public WaitQueues waits() {
    inUse = true;
    segment.wake();
    return waits;
  }

  /** Whether any key is watched or waited for. */
  public boolean hasAny() {
    return inUse && !(watches.isEmpty() && waits.isEmpty());
  }

  /** A write command has made changes, which are about to be queued or applied. */
  public void beforeWrite(CommandView view) {
    if (hasAny()) {
      view.forEachChangedKey(
          (database, key, removed) -> {
            DatabaseKey changed = new DatabaseKey(database, key);
            watches.changed(changed);
            waits.changed(changed);
          });
    }
  }

  /**
   * Wakes the clients that can proceed. Call it after every command, once its changes are visible
   * to later commands.
   *
   * @return the clients that were woken; null if none
   */
  public @Nullable WakeChain afterCommand(CommandView view) {
    if (!inUse) {
      return null;
    }
    int replaced = view.replacedDatabases();
    if (replaced != 0) {
      watches.replaced(replaced, key -> segment.mayHold(key, header -> true));
      waits.replaced(replaced);
    }
    return waits.settle();
  }

  public void tick() {
    if (inUse) {
      watches.tick();
      waits.tick();
    }
  }

  public boolean hasWork() {
    return inUse && (watches.hasWork() || waits.hasWork());
  }

  /** The epoch is over. */
  public void end() {
    waits().end();
  }
}
