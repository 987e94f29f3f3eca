package io.starling.chaos.simulation.check;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The states that primaries have gone through, one of which every complete copy must equal (I15). A
 * state is the version of each key that has a value, so purges do not change it.
 *
 * <p>The last write of a prefix may be the one in flight, which a later epoch can undo. Deletes may
 * pass a write that full members refuse. A merge may then lack any of those writes, each as a
 * whole.
 */
public final class PrefixLedger {
  private final TreeMap<Integer, History> segments = new TreeMap<>();

  private static final class History {
    final TreeSet<Long> digests = new TreeSet<>(List.of(0L));
    final TreeMap<Long, Epoch> epochs = new TreeMap<>();
  }

  private static final class Epoch {
    final NodeId primary;
    final State first;
    final State last;
    final TreeMap<Long, Write> writes = new TreeMap<>();
    final TreeSet<Long> refused = new TreeSet<>();

    Epoch(NodeId primary, Map<Key, Version> values) {
      this.primary = primary;
      this.first = new State(values);
      this.last = new State(values);
    }
  }

  private static final class State {
    final TreeMap<Key, Version> values = new TreeMap<>();
    long digest;

    State(Map<Key, Version> initial) {
      values.putAll(initial);
      digest = digest(initial);
    }

    void apply(Write write) {
      switch (write) {
        case Write.Put put -> put.entries().forEach(this::put);
        case Write.Floor floor -> {
          values.clear();
          digest = 0;
        }
        case Write.Purge purge -> {}
      }
    }

    private void put(KeyedEntry each) {
      Version now = versionOf(each);
      Version old = now == null ? values.remove(each.key()) : values.put(each.key(), now);
      digest += hash(each.key(), now) - hash(each.key(), old);
    }
  }

  /** A primary starts to serve with these values. */
  public void opened(NodeId primary, int segment, long epoch, Map<Key, Version> values) {
    check(primary, segment, values);
    history(segment).epochs.put(epoch, new Epoch(primary, values));
  }

  /** A write reached the journal of a node. Only the primary's first record of it is history. */
  public void written(NodeId by, int segment, Write write) {
    History history = history(segment);
    Epoch epoch = history.epochs.get(write.version().epoch());
    long sequence = write.version().sequence();
    if (epoch != null
        && epoch.primary.equals(by)
        && epoch.writes.putIfAbsent(sequence, write) == null) {
      epoch.last.apply(write);
      history.digests.add(epoch.last.digest);
    }
  }

  /** A member had no room for a write. */
  public void refused(int segment, long epoch, long sequence) {
    Epoch known = history(segment).epochs.get(epoch);
    if (known != null) {
      known.refused.add(sequence);
    }
  }

  /** These values start a new history: a primary has reported that they may be no prefix. */
  public void restart(int segment, Map<Key, Version> values) {
    history(segment).digests.add(digest(values));
  }

  /** A node takes a copy with these values for complete. */
  public void check(NodeId node, int segment, Map<Key, Version> values) {
    History history = history(segment);
    if (history.digests.add(digest(values))
        && history.epochs.values().stream()
            .noneMatch(epoch -> lacksOnlyPassedWrites(epoch, values))) {
      throw new InvariantViolatedException(
          Invariant.I15, segment, "no primary ever held what " + node + " holds: " + values);
    }
  }

  private static boolean lacksOnlyPassedWrites(Epoch epoch, Map<Key, Version> values) {
    if (epoch.refused.isEmpty()) {
      return false;
    }
    State before = new State(epoch.first.values);
    for (var each : epoch.writes.entrySet()) {
      if (each.getKey() >= epoch.refused.first()
          && reaches(
              new State(before.values), epoch.writes.tailMap(each.getKey()).values(), values)) {
        return true;
      }
      before.apply(each.getValue());
    }
    return false;
  }

  /** Whether leaving out a write, and some of the deletes directly after it, gives these values. */
  private static boolean reaches(State state, Collection<Write> writes, Map<Key, Version> values) {
    writes.stream()
        .skip(1)
        .takeWhile(write -> !(write instanceof Write.Put put && put.setsValue()))
        .filter(write ->
            write instanceof Write.Put put
                && put.entries().stream().allMatch(each -> isReflected(each, values)))
        .forEach(state::apply);
    return state.values.equals(values);
  }

  private static boolean isReflected(KeyedEntry written, Map<Key, Version> values) {
    Version held = values.get(written.key());
    return held == null || !written.entry().version().isAfter(held);
  }

  private static @Nullable Version versionOf(KeyedEntry each) {
    return each.entry().isTombstone() ? null : each.entry().version();
  }

  private static long digest(Map<Key, Version> values) {
    long sum = 0;
    for (var each : values.entrySet()) {
      sum += hash(each.getKey(), each.getValue());
    }
    return sum;
  }

  private static long hash(Key key, @Nullable Version version) {
    return version == null
        ? 0
        : Hashing.xxh3_64()
            .hashLongLongLongToLong(key.placementHash(), version.epoch(), version.sequence());
  }

  private History history(int segment) {
    return segments.computeIfAbsent(segment, _ -> new History());
  }
}
