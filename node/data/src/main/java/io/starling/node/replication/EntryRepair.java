package io.starling.node.replication;

import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreFullException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores damaged entries on a primary by fetching them one at a time from the other replicas in
 * turn.
 *
 * <p>Even a stale replica is a safe source, because {@link SegmentCopy#restore} accepts only the
 * exact and complete set of lost entries. Repair therefore needs no majority and the primary keeps
 * its role. That matters because damage is often found by the full scan that replaces a dead
 * member.
 */
final class EntryRepair {
  /** What is kept until all has come that lay together. */
  private static final long BYTES_MAX = 16L << 20;

  /** When none has what is lost, one may come that does. */
  private static final Duration REST = Duration.ofSeconds(10);

  private final ReplicaState replica;
  private final ReplicaContext context;

  /** Who has yet to be asked in this epoch; the first is being asked. */
  private final Deque<NodeId> holders = new ArrayDeque<>();

  /** What the first of them was asked for. */
  private final TreeSet<Key> askedFor = new TreeSet<>();

  private final TreeMap<Key, KeyedEntry> told = new TreeMap<>();
  private @Nullable Key awaited;
  private long lateAtNanos;
  private long againAtNanos;
  private long epoch;

  EntryRepair(ReplicaState replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
    this.againAtNanos = context.nanos();
  }

  /** Whether an answer is awaited. */
  boolean isAwaiting() {
    return awaited != null && context.nanos() - lateAtNanos < 0;
  }

  /**
   * Asks for one of these keys unless an answer is awaited.
   *
   * @param damaged those that have been written anew are taken out
   * @return whether they may still come back
   */
  boolean goOn(Set<Key> damaged, List<NodeId> learners) {
    if (epoch != replica.configuration().epoch()) {
      epoch = replica.configuration().epoch();
      end();
    }
    if (isAwaiting()) {
      return true;
    }
    if (awaited != null) {
      leaveHolder();
    }
    if (holders.isEmpty()) {
      if (context.nanos() - againAtNanos < 0) {
        return false;
      }
      againAtNanos = context.nanos() + REST.toNanos();
      reachableHolders(learners).forEach(holders::add);
      told.clear();
    }
    while (!holders.isEmpty()) {
      Optional<Key> next = damaged.stream().filter(key -> !askedFor.contains(key)).findFirst();
      if (next.isPresent()) {
        ask(next.get());
        return true;
      }
      leaveHolder();
    }
    takeOutSound(damaged, key -> true);
    return false;
  }

  /** What was written anew, or flushed, since it was found to be damaged. */
  private void takeOutSound(Set<Key> damaged, Predicate<Key> which) {
    damaged.removeIf(key -> which.test(key) && !replica.ownCopy().isDamaged(key));
    if (damaged.isEmpty()) {
      end();
    }
  }

  /** The next damage has nothing to do with what was asked until now. */
  private void end() {
    holders.clear();
    askedFor.clear();
    told.clear();
    awaited = null;
    againAtNanos = context.nanos();
  }

  private Stream<NodeId> reachableHolders(List<NodeId> learners) {
    List<NodeId> members = replica.configuration().othersThan(context.self());
    return Stream.concat(members.stream(), learners.stream())
        .filter(node -> context.peers().isReachable(node, context.nanos()));
  }

  private void ask(Key key) {
    awaited = key;
    askedFor.add(key);
    lateAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
    context.output().send(holders.getFirst(), new EntryWanted(replica.segment(), epoch, key));
  }

  /** It is silent, or has told all it knows. */
  private void leaveHolder() {
    holders.removeFirst();
    askedFor.clear();
    awaited = null;
  }

  /** Takes an answer, late ones too, and takes out what is sound again. */
  void told(NodeId by, EntryReply answer, Set<Key> damaged) {
    if (awaited != null && awaited.equals(answer.key()) && by.equals(holders.peekFirst())) {
      awaited = null;
    }
    Entry held = answer.held();
    if (held == null || !damaged.contains(answer.key())) {
      return;
    }
    told.put(answer.key(), new KeyedEntry(answer.key(), held));
    int run = run(answer.key());
    takeOutSound(damaged, key -> run(key) == run);
    List<Key> together = damaged.stream().filter(key -> run(key) == run).toList();
    if (!together.isEmpty() && told.keySet().containsAll(together) && isRestored(together)) {
      takeOutSound(damaged, key -> run(key) == run);
    } else if (receivedBytes() > BYTES_MAX) {
      told.clear();
    }
  }

  private long receivedBytes() {
    return told.values().stream().mapToLong(each -> each.entry().value().length).sum();
  }

  /** The same for all keys that are read together. */
  private int run(Key key) {
    return replica.ownCopy().runEnd(ScanOrder.rankOf(ScanOrder.leafOf(key.placementHash())));
  }

  private boolean isRestored(List<Key> together) {
    try {
      return replica.ownCopy().restore(together.stream().map(told::get).toList());
    } catch (StoreFullException | OutcomeUnknownException full) {
      return false; // What the journal holds of it is what was lost.
    }
  }
}
