package io.starling.chaos.simulation.check;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.DamagedEntryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Every entry that was ever written (I10), those that were acknowledged (I11), and who has held
 * them (I3).
 *
 * <p>A write is known to be committed when its reply reaches the client's link.
 */
public final class EntryLedger {
  /** What is known of a key. */
  private static final class Known {
    final TreeMap<Version, Entry> written = new TreeMap<>();
    final TreeSet<Version> committed = new TreeSet<>();

    /** The highest version that each node has ever held. */
    final TreeMap<NodeId, Version> highest = new TreeMap<>();

    /** The last committed version of the epochs before this one. */
    Version committedBefore(long epoch) {
      Version last = committed.lower(new Version(epoch, 0));
      return last == null ? Version.ZERO : last;
    }

    boolean wasRemovedAfter(Version version) {
      return written.tailMap(version, true).values().stream().anyMatch(Entry::isTombstone);
    }
  }

  private record EarlyAnswer(Version write, NodeId to, Runnable ifBelieved) {}

  private final Map<Integer, List<EarlyAnswer>> earlyAnswers = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<Key, Known>> bySegment = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<Version, Key>> single = new TreeMap<>();

  /** The writes of each client key, whose stored key changes when its database is flushed. */
  private final TreeMap<Key, TreeMap<Version, KeyedEntry>> byClientKey = new TreeMap<>();

  /** The last flush that each node has seen. */
  private final TreeMap<Integer, TreeMap<NodeId, Version>> floors = new TreeMap<>();

  /** A write reached the journal of a node. */
  public void written(NodeId by, int segment, Write write) {
    switch (write) {
      case Write.Put put -> {
        for (KeyedEntry each : put.entries()) {
          written(segment, each.key(), each.entry());
          known(segment, each.key()).highest.merge(by, each.entry().version(), EntryLedger::later);
        }
      }
      case Write.Floor floor ->
          floors
              .computeIfAbsent(segment, _ -> new TreeMap<>())
              .merge(by, floor.version(), EntryLedger::later);
      case Write.Purge purge -> {}
    }
  }

  private static Version later(Version one, Version other) {
    return one.isAfter(other) ? one : other;
  }

  private void written(int segment, Key key, Entry entry) {
    Entry before = known(segment, key).written.putIfAbsent(entry.version(), entry);
    if (before != null && !before.equals(entry)) {
      throw new InvariantViolatedException(
          Invariant.I10, segment, key + ": " + before.header() + " and " + entry.header());
    }
    if (before == null) {
      writesOf(StoredKeys.clientKeyOf(key)).put(entry.version(), new KeyedEntry(key, entry));
    }
    if (before == null && !entry.header().isBatch()) {
      alone(segment, key, entry.version());
    }
  }

  private void alone(int segment, Key key, Version version) {
    Key other = single.computeIfAbsent(segment, _ -> new TreeMap<>()).putIfAbsent(version, key);
    if (other != null && !other.equals(key)) {
      throw new InvariantViolatedException(
          Invariant.I10, segment, version + " of " + key + " and of " + other);
    }
  }

  /** The first write of a key after a version, which an acknowledged command must have made. */
  public Write firstWriteAfter(int segment, Key key, Version version) {
    Map.Entry<Version, KeyedEntry> next = writesOf(key).higherEntry(version);
    if (next == null) {
      throw new InvariantViolatedException(
          Invariant.I3, segment, "an acknowledged write of " + key + " is in no journal");
    }
    return new Write.Put(next.getKey(), List.of(next.getValue()));
  }

  private NavigableMap<Version, KeyedEntry> writesOf(Key clientKey) {
    return byClientKey.computeIfAbsent(clientKey, _ -> new TreeMap<>());
  }

  /** Writes were acknowledged to a client at a level that a majority backs. */
  public void committed(int segment, List<Write> writes) {
    for (Write write : writes) {
      if (write instanceof Write.Put put) {
        for (KeyedEntry each : put.entries()) {
          known(segment, each.key()).committed.add(each.entry().version());
        }
      }
    }
  }

  /** A primary has sent an early answer. Only those of a segment's latest write are followed. */
  public void answeredEarly(int segment, Version write, NodeId to, Runnable ifBelieved) {
    List<EarlyAnswer> sent = earlyAnswers.computeIfAbsent(segment, _ -> new ArrayList<>());
    sent.removeIf(earlier -> !earlier.write().equals(write));
    sent.add(new EarlyAnswer(write, to, ifBelieved));
  }

  /** A node gives its client an early answer, which vouches for all commands of that write. */
  public void believed(int segment, Version write, NodeId by) {
    for (EarlyAnswer sent : earlyAnswers.getOrDefault(segment, List.of())) {
      if (sent.write().equals(write) && sent.to().equals(by)) {
        sent.ifBelieved().run();
      }
    }
  }

  /** Writes were acknowledged to a client as held by all of these members. */
  public void heldByAll(int segment, List<Write> writes, List<NodeId> members) {
    for (Write write : writes) {
      if (write instanceof Write.Put put) {
        for (KeyedEntry each : put.entries()) {
          members.forEach(member -> checkHeld(segment, each, member));
        }
      }
    }
  }

  private void checkHeld(int segment, KeyedEntry written, NodeId member) {
    Version held = known(segment, written.key()).highest.getOrDefault(member, Version.ZERO);
    Version flushed =
        floors.getOrDefault(segment, new TreeMap<>()).getOrDefault(member, Version.ZERO);
    if (written.entry().version().isAfter(later(held, flushed))) {
      throw new InvariantViolatedException(
          Invariant.I3,
          segment,
          "%s at %s was acknowledged as held by %s, which only reached %s"
              .formatted(written.key(), written.entry().version(), member, held));
    }
  }

  private Known known(int segment, Key key) {
    return bySegment
        .computeIfAbsent(segment, _ -> new TreeMap<>())
        .computeIfAbsent(key, _ -> new Known());
  }

  /** An operator gives up the committed entries that none of the surviving copies holds. */
  public void lossAccepted(int segment, List<SegmentCopy> surviving) {
    bySegment
        .getOrDefault(segment, new TreeMap<>())
        .forEach((key, known) -> {
          Version held = Version.ZERO;
          for (SegmentCopy copy : surviving) {
            EntryHeader header = copy.header(key);
            held = header == null ? held : later(held, header.version());
          }
          known.committed.tailSet(held, false).clear();
        });
  }

  /** All disks return to snapshots, of which a majority has the writes up to a version. */
  public void restored(int segment, Version kept) {
    bySegment
        .getOrDefault(segment, new TreeMap<>())
        .values()
        .forEach(known -> known.committed.tailSet(kept, false).clear());
  }

  /** A primary opens its epoch with this copy. It may be late: a later epoch may be open too. */
  public void opened(int segment, long epoch, SegmentCopy copy) {
    bySegment
        .getOrDefault(segment, new TreeMap<>())
        .forEach((key, known) -> check(segment, epoch, copy, key, known));
  }

  private static void check(int segment, long epoch, SegmentCopy copy, Key key, Known known) {
    Version committed = known.committedBefore(epoch);
    EntryHeader held;
    try {
      held = copy.header(key);
    } catch (DamagedEntryException damaged) {
      // The node has not noticed yet; it will before it answers anything.
      return;
    }
    boolean isHeld =
        held == null
            ? known.wasRemovedAfter(committed) || committed.equals(Version.ZERO)
            : !committed.isAfter(held.version());
    if (!isHeld && committed.isAfter(copy.floor())) {
      throw new InvariantViolatedException(
          Invariant.I11,
          segment,
          "epoch %d opens without %s at %s: it holds %s, floor %s"
              .formatted(epoch, key, committed, held, copy.floor()));
    }
  }
}
