package io.starling.chaos.simulation.planted;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.Shortcut;
import io.starling.node.command.Shortcut.Found;
import io.starling.node.command.Shortcut.OneKey;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.shard.Shard;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import org.jspecify.annotations.Nullable;

/** Shortcuts take a string from the copy although a write of its key is queued or in flight. */
final class BrokenShortcuts implements Sabotage {
  @Override
  public @Nullable Shortcut shortcut(@Nullable Shortcut real, Shard shard, SegmentRequest request) {
    SegmentCopy copy = shard.copy(request.segment());
    if (real == null || copy == null) {
      return real;
    }
    return (arguments, key) -> {
      long space = copy.census().databases().spaceOf(request.context().database());
      Entry stored = copy.get(StoredKeys.head(space, Key.of(arguments.get(RequestRun.KEY))));
      boolean isString =
          stored != null
              && stored.header().valueFlags() == 0
              && stored.header().isVisibleAt(key.nowMillis());
      return real.run(arguments, stored != null && isString ? new StoredString(key, stored) : key);
    };
  }

  /** Shows the stored string, whatever the real key has found. */
  private record StoredString(OneKey real, Entry stored) implements OneKey {
    @Override
    public Found header() {
      return Found.STRING;
    }

    @Override
    public Found get() {
      return Found.STRING;
    }

    @Override
    public byte[] value() {
      return stored.value();
    }

    @Override
    public long expireAtMillis() {
      return stored.header().expireAtMillis();
    }

    @Override
    public long nowMillis() {
      return real.nowMillis();
    }

    @Override
    public long quietNanos() {
      return real.quietNanos();
    }

    @Override
    public void set(byte[] bytes, int offset, int length, long expireAtMillis) {
      real.set(bytes, offset, length, expireAtMillis);
    }

    @Override
    public void delete() {
      real.delete();
    }
  }
}
