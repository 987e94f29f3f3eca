package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The known damage in a node's copy of a segment (docs/design/anti-entropy.md). Steps that use the
 * copy run through {@link #tryRun} or {@link #tryRead}, so that no result rests on a damaged entry.
 * {@link CopyRepair} decides what to do about the damage.
 */
final class CopyDamage {
  /** With more damaged entries than this, the whole copy is discarded. */
  private static final int KEYS_MAX = 1_000;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final EntryRepair entryRepair;
  private final TreeSet<Key> damagedKeys = new TreeSet<>();

  /** Keys that the current repair has removed. One that turns up again cannot be removed by key. */
  private final TreeSet<Key> removedKeys = new TreeSet<>();

  /** Keys that scans of the only copy report, but that lead to no entry. Their loss is accepted. */
  private final TreeSet<Key> acceptedKeys = new TreeSet<>();

  private boolean hashesDiffer;
  private boolean total;

  /** A read during which this count rises is void. */
  private int findings;

  /** Damage is reported once until it is repaired: one bad page may damage many entries. */
  private boolean reported;

  CopyDamage(ReplicaState replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
    this.entryRepair = new EntryRepair(replica, context);
  }

  /** Runs a step that reads or changes the copy. Damage ends the step, and is recorded. */
  void tryRun(Runnable step) {
    try {
      step.run();
    } catch (DamagedEntryException | StoreFailedException | StoreFullException failure) {
      record(failure);
    }
  }

  /** The same for a message, without an object for the step. */
  void tryReceive(
      BiConsumer<NodeId, ReplicaMessage> receiver, NodeId from, ReplicaMessage message) {
    try {
      receiver.accept(from, message);
    } catch (DamagedEntryException | StoreFailedException | StoreFullException failure) {
      record(failure);
    }
  }

  /** A step without room is left undone; whoever needs it will retry. */
  private void record(RuntimeException failure) {
    if (failure instanceof DamagedEntryException damaged) {
      found(damaged.key());
    } else if (failure instanceof StoreFailedException failed) {
      storeFailed(failed);
    }
  }

  /** The result of a read; empty if it failed on damage, or found new damage. */
  <T> Optional<T> tryRead(Supplier<T> read) {
    return Optional.ofNullable(tryRead((supplier, _) -> supplier.get(), read, this));
  }

  /**
   * Like {@link #tryRead(Supplier)}, with null for empty. It allocates nothing if {@code read}
   * captures nothing, which matters on the path of every request.
   */
  <A, B, T> @Nullable T tryRead(BiFunction<A, B, @Nullable T> read, A first, B second) {
    int before = findings;
    try {
      T result = read.apply(first, second);
      return findings == before ? result : null;
    } catch (DamagedEntryException damaged) {
      found(damaged.key());
    } catch (StoreFailedException failed) {
      storeFailed(failed);
    }
    return null;
  }

  /** An entry does not match its checksum. This only records it: a scan may be under way. */
  void found(Key key) {
    replica.wake();
    if (acceptedKeys.contains(key) && !replica.ownCopy().isDamaged(key)) {
      return;
    }
    if (damagedKeys.size() >= KEYS_MAX || removedKeys.contains(key)) {
      total = true;
    } else if (damagedKeys.add(key)) {
      reportOnce("found a damaged entry");
      checkKeyItself(key);
    } else if (replica.configuration().members().size() > 1 || entryRepair.isAwaiting()) {
      findings++; // The entry can be restored, so a read that skipped it must be repeated.
    }
  }

  /** If the key leads to an intact entry, or to none, the damage is in some other entry's key. */
  private void checkKeyItself(Key key) {
    SegmentCopy copy = replica.copy();
    if (copy != null && !copy.isDamaged(key)) {
      recordDifference();
    }
  }

  /** The entries of a Merkle leaf do not match its hash. */
  void foundLeaf(int leaf) {
    if (damagedKeys.stream().noneMatch(key -> ScanOrder.leafOf(key.placementHash()) == leaf)) {
      recordDifference();
    }
  }

  /** The copy differs from what was written. Damage that is already known may explain it. */
  void foundDifference() {
    if (!exists()) {
      recordDifference();
    }
  }

  private void recordDifference() {
    replica.wake();
    if (!hashesDiffer) {
      hashesDiffer = true;
      reportOnce("stored entries do not match their Merkle hashes");
    }
  }

  /** The files of the copy cannot be read. */
  void storeFailed(StoreFailedException failure) {
    replica.wake();
    if (!total) {
      total = true;
      report(String.valueOf(failure.getMessage()));
    }
  }

  private void reportOnce(String description) {
    if (reported) {
      findings++;
    } else {
      report(description);
    }
  }

  private void report(String description) {
    findings++;
    reported = true;
    long epoch = replica.configuration().epoch();
    context.output().happened(new ReplicaEvent.Damaged(replica.segment(), epoch, description));
  }

  /** Whether any damage is known and not yet repaired. */
  boolean exists() {
    return total || hashesDiffer || !damagedKeys.isEmpty();
  }

  /** Whether the whole copy must be discarded. */
  boolean isTotal() {
    return total;
  }

  boolean hasDamagedKeys() {
    return !damagedKeys.isEmpty();
  }

  /**
   * Asks the other replicas for the damaged entries of an open primary.
   *
   * @return whether their answers may still repair all damage
   */
  boolean requestEntries(List<NodeId> learners) {
    boolean awaited = !total && hasDamagedKeys() && entryRepair.request(damagedKeys, learners);
    reported = exists();
    return awaited && !hashesDiffer;
  }

  /** Whether an answer to {@link #requestEntries} may repair the damage in a moment. */
  boolean isAwaitingEntries() {
    return !total && !hashesDiffer && entryRepair.isAwaiting();
  }

  /** Takes an answer to {@link #requestEntries}. */
  void receive(NodeId from, EntryReply answer) {
    entryRepair.receive(from, answer, damagedKeys);
    reported = exists();
  }

  /**
   * Accepts that the only copy has lost entries without a trace, and recomputes its hashes. Until
   * then no other copy could be synchronised with it.
   */
  void acceptLoss() {
    SegmentCopy copy = replica.ownCopy();
    copy.forgetDamaged(List.of());
    damagedKeys.stream().filter(key -> !copy.isDamaged(key)).forEach(acceptedKeys::add);
    damagedKeys.removeAll(acceptedKeys);
    hashesDiffer = false;
    reported = false;
  }

  /**
   * Removes the damaged entries, including those that are found meanwhile.
   *
   * @return false if the damage turned out to be {@linkplain #isTotal total}
   */
  boolean removeFrom(SegmentCopy copy) {
    try {
      while (!total && exists()) {
        removeKnownFrom(copy);
      }
    } finally {
      removedKeys.clear();
    }
    if (!total) {
      reported = false;
    }
    return !total;
  }

  private void removeKnownFrom(SegmentCopy copy) {
    List<Key> known = List.copyOf(damagedKeys);
    removedKeys.addAll(known);
    hashesDiffer = false;
    copy.forgetDamaged(known.stream().filter(copy::isDamaged).toList());
    known.forEach(damagedKeys::remove);
  }

  /** The copy was dropped, and its damage with it. */
  void copyDropped() {
    damagedKeys.clear();
    acceptedKeys.clear();
    hashesDiffer = false;
    total = false;
    reported = false;
  }
}
