package io.starling.node.replication;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.Change;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.replication.WriteGroup.Writer;
import io.starling.storage.entry.Key;
import io.starling.storage.record.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Changes that wait for the write in flight to commit, oldest first. They exist only here: commands
 * read them as an overlay on the copy, and they are certainly not applied if the epoch ends. They
 * count against the bounds of {@link PendingWrites}.
 */
final class WriteQueue {
  private final List<WriteGroup> groups = new ArrayList<>();
  private final List<ChangeSet> changes = new ArrayList<>();

  /** The size of both lists. Every command asks, and they are rarely in the processor's cache. */
  private int groupCount;

  boolean isEmpty() {
    return groupCount == 0;
  }

  /** The latest group that changes a key; null if none does. */
  @Nullable WriteGroup groupOf(Key key) {
    for (int i = groupCount - 1; i >= 0; i--) {
      if (groups.get(i).find(key) != null) {
        return groups.get(i);
      }
    }
    return null;
  }

  /** The changes of each group, for a view to read through until the queue changes. */
  List<ChangeSet> changes() {
    return isEmpty() ? List.of() : changes;
  }

  /** Holds a reply back until all that is queued now has committed. */
  void awaitAll(Waiter reader) {
    if (!groups.isEmpty()) {
      groups.getLast().awaitCommit(reader);
    }
  }

  /** Queues the changes of a command, all in one group. */
  void add(CommandView view, long replacedBytes, Writer writer) {
    WriteGroup group = groupFor(view.changes(), replacedBytes);
    group.add(view.changes(), replacedBytes, writer);
    group.countRemovals(view.expiredKeys(), 0);
  }

  /** Queues the only change of a command. */
  void add(Key key, Change change, long replacedBytes, Writer writer) {
    WriteGroup last = groupCount == 0 ? null : groups.get(groupCount - 1);
    WriteGroup group =
        last != null && last.accepts(key, change, replacedBytes) ? last : append(new WriteGroup());
    group.add(key, change, replacedBytes, writer);
  }

  boolean changesDatabases() {
    for (int i = 0; i < groupCount; i++) {
      if (changes.get(i).databases() != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether a queued change of a stored key may be a value with pages. */
  boolean mayHavePagedValueOf(Lookup stored) {
    for (int i = 0; i < groupCount; i++) {
      if (changes.get(i).mayHavePagedValues() && changes.get(i).find(stored.key()) != null) {
        return true;
      }
    }
    return false;
  }

  void addEvictions(CommandView view, long freedBytes, int evictedKeys) {
    ChangeSet removals = view.changes();
    WriteGroup group = groupFor(removals, 0);
    group.addEvictions(removals, freedBytes);
    group.countRemovals(view.expiredKeys(), evictedKeys);
  }

  private WriteGroup groupFor(ChangeSet more, long replacedBytes) {
    return !groups.isEmpty() && groups.getLast().accepts(more, replacedBytes)
        ? groups.getLast()
        : append(new WriteGroup());
  }

  private WriteGroup append(WriteGroup group) {
    groups.add(group);
    groupCount++;
    changes.add(group.changes());
    return group;
  }

  WriteGroup first() {
    return groups.getFirst();
  }

  WriteGroup last() {
    return groups.getLast();
  }

  void removeFirst() {
    groups.removeFirst();
    groupCount--;
    changes.removeFirst();
  }

  /**
   * Drops everything, since each group was evaluated on those before it. Writes get the failure,
   * and commands that read a dropped change are told to try again.
   *
   * @param failure must mean "not applied". With DISKFULL, a read that only removed an expired key
   *     is still answered
   */
  void fail(Reply failure) {
    List<WriteGroup> dropped = List.copyOf(groups);
    groups.clear();
    groupCount = 0;
    changes.clear();
    List<Waiter> writers =
        dropped.stream().flatMap(group -> group.writers().stream()).map(Writer::waiter).toList();
    writers.forEach(writer -> writer.failIfWrote(failure));
    String reason = "command depends on a write that was not applied";
    dropped.forEach(group -> group.readers().forEach(reader -> reader.abandon(reason)));
    boolean diskFull = failure instanceof Reply.Failure it && it.code() == ErrorCode.DISKFULL;
    writers.forEach(diskFull ? Waiter::committed : writer -> writer.abandon(reason));
  }

  long oversizedGroups() {
    return sum(group -> group.isOversized() ? 1 : 0);
  }

  int groupCount() {
    return groupCount;
  }

  /** The number of queued commands. */
  int size() {
    return groupCount == 0 ? 0 : (int) sum(WriteGroup::size);
  }

  long bytes() {
    return groupCount == 0 ? 0 : sum(WriteGroup::bytes);
  }

  long evictedBytes() {
    return sum(WriteGroup::evictedBytes);
  }

  private long sum(ToLongFunction<WriteGroup> measure) {
    long sum = 0;
    for (int i = 0; i < groupCount; i++) {
      sum += measure.applyAsLong(groups.get(i));
    }
    return sum;
  }
}
