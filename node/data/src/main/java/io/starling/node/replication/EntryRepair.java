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
  /** The most that is buffered until all damaged entries of a slice have arrived. */
  private static final long BYTES_MAX = 16L << 20;

  /** The pause after all holders were asked in vain; another one may have appeared by then. */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

  private final ReplicaState replica;
  private final ReplicaContext context;

  /** The replicas still to ask in this epoch; the first is being asked. */
  private final Deque<NodeId> holders = new ArrayDeque<>();

  /** The keys that the first holder was asked for. */
  private final TreeSet<Key> askedFor = new TreeSet<>();

  private final TreeMap<Key, KeyedEntry> received = new TreeMap<>();
  private @Nullable Key awaited;
  private long timeoutAtNanos;
  private long retryAtNanos;
  private long epoch;

  EntryRepair(ReplicaState replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
    this.retryAtNanos = context.nanos();
  }

  /** Whether an answer is awaited. */
  boolean isAwaiting() {
    return awaited != null && context.nanos() - timeoutAtNanos < 0;
  }

  /**
   * Asks for one of these keys unless an answer is awaited.
   *
   * @param damaged keys that are intact again are removed from it
   * @return whether they may still be restored
   */
  boolean request(Set<Key> damaged, List<NodeId> learners) {
    if (epoch != replica.configuration().epoch()) {
      epoch = replica.configuration().epoch();
      reset();
    }
    if (isAwaiting()) {
      return true;
    }
    if (awaited != null) {
      nextHolder();
    }
    if (holders.isEmpty()) {
      if (context.nanos() - retryAtNanos < 0) {
        return false;
      }
      retryAtNanos = context.nanos() + RETRY_PAUSE.toNanos();
      reachableHolders(learners).forEach(holders::add);
      received.clear();
    }
    while (!holders.isEmpty()) {
      Optional<Key> next = damaged.stream().filter(key -> !askedFor.contains(key)).findFirst();
      if (next.isPresent()) {
        ask(next.get());
        return true;
      }
      nextHolder();
    }
    removeIntact(damaged, key -> true);
    return false;
  }

  /** Removes the keys that were rewritten, flushed or restored since their damage was found. */
  private void removeIntact(Set<Key> damaged, Predicate<Key> which) {
    damaged.removeIf(key -> which.test(key) && !replica.ownCopy().isDamaged(key));
    if (damaged.isEmpty()) {
      reset();
    }
  }

  /** Starts afresh, so that earlier requests do not affect the next repair. */
  private void reset() {
    holders.clear();
    askedFor.clear();
    received.clear();
    awaited = null;
    retryAtNanos = context.nanos();
  }

  private Stream<NodeId> reachableHolders(List<NodeId> learners) {
    List<NodeId> members = replica.configuration().othersThan(context.self());
    return Stream.concat(members.stream(), learners.stream())
        .filter(node -> context.peers().isReachable(node, context.nanos()));
  }

  private void ask(Key key) {
    awaited = key;
    askedFor.add(key);
    timeoutAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
    context.output().send(holders.getFirst(), new EntryWanted(replica.segment(), epoch, key));
  }

  /** The first holder is silent, or has been asked for every key. */
  private void nextHolder() {
    holders.removeFirst();
    askedFor.clear();
    awaited = null;
  }

  /** Handles an answer, even a late one, and removes the keys that are intact again. */
  void receive(NodeId from, EntryReply answer, Set<Key> damaged) {
    if (awaited != null && awaited.equals(answer.key()) && from.equals(holders.peekFirst())) {
      awaited = null;
    }
    Entry held = answer.held();
    if (held == null || !damaged.contains(answer.key())) {
      return;
    }
    received.put(answer.key(), new KeyedEntry(answer.key(), held));
    int slice = slice(answer.key());
    removeIntact(damaged, key -> slice(key) == slice);
    List<Key> together = damaged.stream().filter(key -> slice(key) == slice).toList();
    if (!together.isEmpty() && received.keySet().containsAll(together) && isRestored(together)) {
      removeIntact(damaged, key -> slice(key) == slice);
    } else if (receivedBytes() > BYTES_MAX) {
      received.clear();
    }
  }

  private long receivedBytes() {
    return received.values().stream().mapToLong(each -> each.entry().value().length).sum();
  }

  /** Identifies the slice that contains a key. */
  private int slice(Key key) {
    return replica.ownCopy().runEnd(ScanOrder.rankOf(ScanOrder.leafOf(key.placementHash())));
  }

  private boolean isRestored(List<Key> together) {
    try {
      return replica.ownCopy().restore(together.stream().map(received::get).toList());
    } catch (StoreFullException | OutcomeUnknownException full) {
      return false; // Whatever reached the journal equals the lost entries.
    }
  }
}
