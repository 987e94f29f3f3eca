package io.starling.node.replication;

import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.ReplicaMessage.Append;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.segment.StoreFullException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The ordered stream of one primary's writes: each gets the next version, is applied, and goes to
 * all recipients in order, again and again until it is not owed to anybody (ARCHITECTURE.md 3.4).
 *
 * <p>What is written in one turn of the loop is sent when that ends. A key that was written again
 * meanwhile is sent once, as it is then: what was in between replaces nothing that anybody has
 * seen, and its replies wait for the commit of the last. So a counter that hundreds of clients
 * write costs the recipients one write a turn.
 */
final class WriteStream {
  /** Of the writes that may be pending: as large a part for learners alone slows the writers. */
  private static final int SLOWED_FROM = 16;

  /**
   * What each byte of a write adds to the time that its answer may take: 10 MB/s. A large value
   * that is sent again while it is on its way delays its own answer, and is sent once more.
   */
  private static final long NANOS_PER_BYTE = 100;

  private final Replica replica;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final Recipients recipients;
  private final PendingWrites pending;
  private long nextSequence = 1;
  private long sentThrough;
  private boolean waitsForEndOfTurn;
  private boolean slowed;

  WriteStream(
      Replica replica, ReplicaContext context, Recipients recipients, PendingWrites pending) {
    this.replica = replica;
    this.context = context;
    this.configuration = replica.configuration();
    this.recipients = recipients;
    this.pending = pending;
  }

  /** A number once given is never given again, even if its write is refused. */
  Version nextVersion() {
    return new Version(configuration.epoch(), nextSequence++);
  }

  /** The highest sequence given so far; 0 if none. */
  long lastSequence() {
    return nextSequence - 1;
  }

  /** The version of the last write that was applied to the own copy; it is on its way to all. */
  Version marker() {
    sendNew();
    return new Version(configuration.epoch(), lastSequence());
  }

  /**
   * Applies a write, which goes out when the turn ends; {@link #settle} says when the primary
   * itself holds it.
   *
   * @param bytes of keys and values that a client set
   * @throws StoreFullException if there is no room; nothing has changed
   */
  PendingWrite send(Write write, long bytes) {
    SegmentCopy copy = replica.ownCopy();
    long bytesBefore = copy.usedBytes();
    long position = copy.apply(write);
    context.room().changed(copy.usedBytes() - bytesBefore);
    PendingWrite added = new PendingWrite(write, bytes, position, context.nanos());
    PendingWrite earlier = replacedBy(write);
    if (earlier == null) {
      pending.add(added);
    } else {
      pending.addInPlaceOf(earlier, added);
    }
    sendSoon();
    return added;
  }

  /** The write of the same key that nobody has been sent and nothing rests on; null if none. */
  private @Nullable PendingWrite replacedBy(Write write) {
    if (!(write instanceof Write.Put put) || put.entries().size() > 1) {
      return null;
    }
    PendingWrite earlier = pending.uncommitted(put.entries().getFirst().key());
    return earlier != null && earlier.sequence() > sentThrough && earlier.isReplaceable()
        ? earlier
        : null;
  }

  /** A group of one commits at once, and learners must not hear of it later than clients. */
  private void sendSoon() {
    if (configuration.majority() == 1) {
      sendNew();
    } else if (!waitsForEndOfTurn) {
      waitsForEndOfTurn = true;
      context.atEndOfTurn(
          () -> {
            waitsForEndOfTurn = false;
            sendNew();
          });
    }
  }

  /** Sends what nobody has been sent yet, in order. */
  private void sendNew() {
    long first = sentThrough + 1;
    sentThrough = lastSequence();
    for (long sequence = first; sequence <= sentThrough; sequence++) {
      PendingWrite write = pending.find(sequence);
      if (write != null) {
        Append append = append(write);
        for (Recipient recipient : recipients.all()) {
          if (recipient.takesWrites()) {
            replica.demand().sent(write.bytes());
            context.output().send(recipient.node(), append);
          }
        }
      }
    }
  }

  /** Counts the primary itself as a holder as soon as the write is durable enough. */
  void settle(PendingWrite added) {
    long sequence = added.sequence();
    context
        .output()
        .whenAcknowledgeable(
            added.logPosition(),
            () -> held(sequence, Recipients.SELF_SLOT, !replica.marks().suspect()));
  }

  /**
   * Makes a write that no client asked for: an expiry, an eviction, a purge. Without room on disk
   * it is left undone; whoever asked for it will ask again.
   *
   * @return whether it was made
   */
  boolean writeByItself(Function<Version, Write> write) {
    try {
      settle(send(write.apply(nextVersion()), 0));
      return true;
    } catch (StoreFullException | OutcomeUnknownException full) {
      return false;
    }
  }

  private Append append(PendingWrite write) {
    return new Append(configuration.segment(), configuration.epoch(), write.write());
  }

  /**
   * Somebody holds a write.
   *
   * @param counts whether that counts in the majority
   */
  void held(long sequence, int slot, boolean counts) {
    PendingWrite before = pending.find(sequence);
    boolean waited = before != null && !before.isCommitted();
    PendingWrite write = pending.held(sequence, slot, counts);
    if (write != null) {
      if (waited && write.isCommitted()) {
        replica.demand().committed(context.nanos() - write.createdAtNanos());
      }
      pending.release(recipients.trackedSlots());
    }
  }

  /** Sends again what has been without an answer for a while. */
  void resend() {
    sendNew();
    long after = context.settings().resendAfter().toNanos();
    pending.forEach(
        write -> {
          if (context.nanos() - write.sentAtNanos() > after + write.bytes() * NANOS_PER_BYTE) {
            write.sentAgain(context.nanos());
            for (Recipient recipient : recipients.all()) {
              boolean needed =
                  write.isCommitted() ? recipient.isTracked() : recipient.takesWrites();
              boolean underWay = recipient.isStillTaking(write.sequence(), context.nanos() - after);
              if (needed && !underWay && !write.isHeldBy(recipient.slot())) {
                context.output().send(recipient.node(), append(write));
              }
            }
          }
        });
  }

  /**
   * Holds the reply of a write back until the learners have it too, if newcomers are far behind:
   * who waits for replies then writes no faster than they take, and a move comes to its end. Nobody
   * waits for a former member that is kept equal: it may have left because it was overloaded.
   */
  void slowDown(PendingWrite added, Waiter waiter) {
    boolean crowded = pending.size() >= context.settings().pendingWritesMax() / SLOWED_FROM;
    if (crowded && pending.isKeptForLearners(recipients.awaitedSlots())) {
      slowed = true;
      added.awaitLearners(waiter);
    }
  }

  /** Nobody is held back for longer than a message may be without an answer. */
  void endSlowness() {
    if (slowed) {
      slowed = !pending.isEmpty();
      pending.endWaitsForLearners(context.nanos() - context.settings().resendAfter().toNanos());
    }
  }

  /**
   * Whether a recipient has not taken what is long committed. If many writes are pending there is
   * less time, but only for whom they are kept: others have some on their way at any moment.
   */
  boolean isOwedTooLong(Recipient recipient) {
    int max = context.settings().pendingWritesMax();
    long patience = 2 * context.settings().lease().grantedNanos();
    boolean crowds =
        pending.size() >= max / 2 && pending.isHeldUpBy(recipient.slot(), Math.max(1, max / 4));
    return crowds
        || pending.isOwed(
            recipient.slot(), recipient.followsSinceNanos(), context.nanos() - patience);
  }
}
