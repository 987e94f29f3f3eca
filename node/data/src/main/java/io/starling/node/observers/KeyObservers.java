package io.starling.node.observers;

import io.starling.node.command.PrimaryState;
import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.keyspace.CommandView;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The watches, blocked clients and change feed of one primary, for one epoch. */
public final class KeyObservers {
  private static final Duration INTERRUPT_INTERVAL = Duration.ofSeconds(1);

  private final ObservedSegment segment;
  private final WatchTable watches;
  private final WaitQueues waits;
  private final ChangeFeed feed;

  /**
   * Until a table is handed out all are empty, and looking at them would only cost cache misses.
   */
  private boolean inUse;

  /** See {@link PrimaryState#markReported}. */
  private boolean reported;

  private OptionalLong interruptedNanos = OptionalLong.empty();

  public KeyObservers(ObservedSegment segment, int number, long epoch) {
    this.feed = new ChangeFeed(number, epoch, segment::nanos, segment::sendNotice);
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

  public ChangeFeed feed() {
    inUse = true;
    return feed;
  }

  /** Whether changes must be published in the {@link #feed}. */
  public boolean isTracked() {
    return inUse && feed.hasSubscribers();
  }

  /** Unlike {@link #isTracked}, false once all subscriptions have expired. */
  public boolean isTrackedNow() {
    return feed.hasLiveSubscriber();
  }

  public void markReported() {
    reported = true;
  }

  /** A request is about to be evaluated. */
  public void beforeCommand() {
    reported = false;
  }

  /** Expiry or eviction has made changes, by itself or during a read. */
  public void removed(CommandView view) {
    if (hasAny() && view.expiredFields() > 0) {
      view.forEachChangedKey((database, key, removed) -> {
        if (!removed) {
          watches.changed(new DatabaseKey(database, key));
        }
      });
    }
    if (isTracked()) {
      publishChanges(view, 0);
    }
  }

  /** There is no room to store removals. Caches must still drop what has expired. */
  public void removalRefused() {
    if (!isTracked()) {
      return;
    }
    if (interruptedNanos.isEmpty()
        || segment.nanos() - interruptedNanos.getAsLong() >= INTERRUPT_INTERVAL.toNanos()) {
      interruptedNanos = OptionalLong.of(segment.nanos());
      feed.interrupt();
    }
  }

  private void publishChanges(CommandView view, long tracker) {
    List<Key> keys = new ArrayList<>();
    view.forEachChangedKey((database, key, removed) -> keys.add(key));
    if (!keys.isEmpty()) {
      feed.publish(ChangeNotice.Kind.CHANGED, tracker, keys);
    }
  }

  /** Whether any key is watched or waited for. */
  public boolean hasAny() {
    return inUse && !(watches.isEmpty() && waits.isEmpty());
  }

  /** A write command has made changes, which are about to be queued or applied. */
  public void beforeWrite(CommandView view) {
    if (isTracked() && !reported) {
      // A connection does not know of the expiry that its command has caused.
      publishChanges(
          view, view.expiredKeys() + view.expiredFields() > 0 ? 0 : view.context().tracker());
    }
    if (hasAny()) {
      view.forEachChangedKey((database, key, removed) -> {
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
      feed.publish(ChangeNotice.Kind.FLUSHED, view.context().tracker(), List.of());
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
    feed.interrupt();
  }
}
