package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.MoveProgress.Newcomer;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node does about damage in its own copy of a segment (docs/design/anti-entropy.md): nothing
 * wrong is ever answered or shown to others, and the copy counts in no majority until it was made
 * equal again.
 *
 * <pre>
 * sound   -> damaged: a read, a scan or a scrub found something that is not as it was written
 * damaged -> sound:   of an open primary: others gave the entries back ({@link EntryRepair})
 * damaged -> suspect: not the primary, or no longer; the mark is on disk
 * suspect -> sound:   what is damaged was forgotten, or everything if the store failed; the copy is
 *                     to be made equal to the primary's
 * </pre>
 *
 * A primary that gets nothing back gives way first, if others can go on without it; until then it
 * refuses what is damaged.
 */
final class CopyRepair {
  /** With more damaged entries than this the copy is thrown away as a whole. */
  private static final int KEYS_MAX = 1_000;

  private final Replica replica;
  private final ReplicaContext context;
  private final EntryRepair entryRepair;
  private final TreeSet<Key> damagedKeys = new TreeSet<>();

  /** What shows up again under a key that was just forgotten cannot be reached by that key. */
  private final TreeSet<Key> forgotten = new TreeSet<>();

  /** What a scan of the only copy shows, and what leads nowhere: it is gone, and that is known. */
  private final TreeSet<Key> accepted = new TreeSet<>();

  private boolean leafDiffers;
  private boolean lost;
  private boolean marking;
  private int findings;

  /** Whether it was said that something is wrong: one bad page may damage many entries. */
  private boolean told;

  CopyRepair(Replica replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
    this.entryRepair = new EntryRepair(replica, context);
  }

  /** Takes a step that reads or changes the copy; damage that it meets is noted and ends it. */
  void watch(Runnable step) {
    try {
      step.run();
    } catch (DamagedEntryException damaged) {
      found(damaged.key());
    } catch (StoreFailedException failed) {
      storeFailed(failed);
    } catch (StoreFullException full) {
      // What there is no room for is left undone; whoever asked for it asks again.
    }
  }

  /** What a reading step answers; empty if it met damage that was not known before. */
  <T> Optional<T> soundly(Supplier<T> read) {
    int before = findings;
    try {
      T answer = read.get();
      return findings == before ? Optional.of(answer) : Optional.empty();
    } catch (DamagedEntryException damaged) {
      found(damaged.key());
    } catch (StoreFailedException failed) {
      storeFailed(failed);
    }
    return Optional.empty();
  }

  /**
   * Like {@link #soundly}, with null for empty: every request passes here, and allocates nothing.
   */
  @Nullable Reply evaluate(SegmentRequest request, CommandView view) {
    int before = findings;
    try {
      Reply reply = request.evaluate(view);
      return findings == before ? reply : null;
    } catch (DamagedEntryException damaged) {
      found(damaged.key());
    } catch (StoreFailedException failed) {
      storeFailed(failed);
    }
    return null;
  }

  /** The entry of a key does not match its checksum. Only notes it: a scan may be under way. */
  void found(Key key) {
    replica.wake();
    if (accepted.contains(key) && !replica.ownCopy().isDamaged(key)) {
      return;
    }
    if (damagedKeys.size() >= KEYS_MAX || forgotten.contains(key)) {
      lost = true;
    } else if (damagedKeys.add(key)) {
      tellOnce("found a damaged entry");
      noteIfForeign(key);
    } else if (replica.configuration().members().size() > 1 || entryRepair.isAwaiting()) {
      findings++; // Whoever passes over it does so again when it is back.
    }
  }

  /** If the key leads to something sound, or to nothing, it was another one that was damaged. */
  private void noteIfForeign(Key key) {
    SegmentCopy copy = replica.copy();
    if (copy != null && !copy.isDamaged(key)) {
      noteDifference();
    }
  }

  /** The entries of a leaf are not those that were written. */
  void foundLeaf(int leaf) {
    if (damagedKeys.stream().noneMatch(key -> ScanOrder.leafOf(key.placementHash()) == leaf)) {
      noteDifference();
    }
  }

  /** What is held is not what was written; what is known to be damaged may explain it. */
  void foundDifference() {
    if (!isNeeded()) {
      noteDifference();
    }
  }

  private void noteDifference() {
    replica.wake();
    if (!leafDiffers) {
      leafDiffers = true;
      tellOnce("stored entries do not match their Merkle hashes");
    }
  }

  /** The files of the copy are beyond reading. */
  void storeFailed(StoreFailedException failure) {
    replica.wake();
    if (!lost) {
      lost = true;
      tell(String.valueOf(failure.getMessage()));
    }
  }

  /** Again only when it was repaired. */
  private void tellOnce(String what) {
    if (told) {
      findings++;
    } else {
      tell(what);
    }
  }

  private void tell(String what) {
    findings++;
    told = true;
    context
        .output()
        .happened(
            new ReplicaEvent.Damaged(replica.segment(), replica.configuration().epoch(), what));
  }

  /** Whether something is damaged and still there. */
  boolean isNeeded() {
    return lost || leafDiffers || !damagedKeys.isEmpty();
  }

  /** Goes on with what is to be done; not during a scan. */
  void tick() {
    if (!isNeeded() || marking) {
      return;
    }
    Optional<Leader> leader = replica.leader();
    if (leader.isPresent() && leader.get().isOpen()) {
      watch(() -> repairAsPrimary(leader.get()));
      return;
    }
    if (leader.isPresent()) {
      replica.gatherAgain();
    }
    marking = true;
    if (lost) {
      replica.record().markLost(() -> marked(this::forgetAll));
    } else {
      replica.record().markDamaged(() -> marked(this::forgetDamaged));
    }
  }

  private void repairAsPrimary(Leader leader) {
    if (isComingBack() || !isNeeded()) {
      return;
    }
    if (!lost && damagedKeys.isEmpty() && isTheOnlyCopy()) {
      acceptWhatIsLeft();
    } else {
      leader.giveWay();
    }
  }

  /** Whether others may still give back what is damaged in the copy of an open primary. */
  private boolean isComingBack() {
    boolean awaited = !lost && !damagedKeys.isEmpty() && entryRepair.goOn(damagedKeys);
    told = isNeeded();
    return awaited && !leafDiffers;
  }

  /** Whether an entry may be here in a moment. */
  boolean isAwaitingOthers() {
    return !lost && !leafDiffers && entryRepair.isAwaiting();
  }

  /** Another holder says what it has of a key that this primary asked for. */
  void told(NodeId by, EntryReply answer) {
    entryRepair.told(by, answer, damagedKeys);
    told = isNeeded();
    tick();
  }

  private boolean isTheOnlyCopy() {
    MoveProgress progress = replica.moveProgress();
    return replica.configuration().members().size() == 1
        && (progress == null || progress.newcomers().stream().noneMatch(Newcomer::inSync));
  }

  /**
   * What the only copy has lost without a trace nobody can give back, and no other copy can be made
   * equal to this one before it is counted anew.
   */
  private void acceptWhatIsLeft() {
    SegmentCopy copy = replica.ownCopy();
    copy.forgetDamaged(List.of());
    damagedKeys.stream().filter(key -> !copy.isDamaged(key)).forEach(accepted::add);
    damagedKeys.removeAll(accepted);
    leafDiffers = false;
    told = false;
  }

  private void marked(Runnable repair) {
    marking = false;
    if (replica.leader().isPresent() && !replica.isOpen()) {
      // The merge was done before the mark was on disk; what is damaged is still in it.
      replica.gatherAgain();
    }
    if (replica.leader().isEmpty()) {
      watch(repair);
    }
  }

  private void forgetAll() {
    if (lost) {
      replica.local().replace();
      replica.local().repaired();
    }
  }

  /** The copy is gone as a whole, and what was wrong with it. */
  void copyDropped() {
    damagedKeys.clear();
    accepted.clear();
    leafDiffers = false;
    lost = false;
    told = false;
  }

  private void forgetDamaged() {
    SegmentCopy copy = replica.copy();
    if (copy == null) {
      copyDropped(); // What was found in it while it went does not concern the next one.
      return;
    }
    try {
      while (!lost && isNeeded()) {
        forgetIn(copy);
      }
    } finally {
      forgotten.clear();
    }
    if (!lost) {
      told = false;
      replica.local().repaired();
    }
  }

  /** Forgets what is known to be damaged; what is found meanwhile comes next. */
  private void forgetIn(SegmentCopy copy) {
    List<Key> known = List.copyOf(damagedKeys);
    forgotten.addAll(known);
    leafDiffers = false;
    copy.forgetDamaged(known.stream().filter(copy::isDamaged).toList());
    known.forEach(damagedKeys::remove);
  }
}
