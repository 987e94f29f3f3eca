package io.starling.node.replication;

import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.ReplicaMessage.Append;
import io.starling.node.replication.ReplicaMessage.PresenceWanted;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.segment.StoreFullException;
import java.util.ArrayList;
import java.util.List;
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

  /** What each byte of a write adds to the time that its answer may take: 10 MB/s. */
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
    pending.forEach(
        write -> {
          if (write.bytes() > context.settings().sync().frameBytes()) {
            resendIfLost(write);
          } else if (isOverdue(write)) {
            write.sentAgain(context.nanos());
            lacking(write).forEach(each -> context.output().send(each.node(), append(write)));
          }
        });
  }

  /**
   * A large write is late when loops or links have too much to do. Sent again then, it would have
   * all that follows come late as well, and be sent again in turn.
   */
  private void resendIfLost(PendingWrite write) {
    long sentAt = write.sentAtNanos();
    if (context.nanos() - sentAt <= resendAfterNanos()) {
      return;
    }
    boolean overdue = isOverdue(write);
    for (Recipient recipient : lacking(write)) {
      Echo echo = recipient.echo();
      if (!echo.hasPassed(sentAt)) {
        echo.ask(context.random(), context.nanos(), resendAfterNanos())
            .ifPresent(number -> context.output().send(recipient.node(), question(number)));
      } else if (overdue && context.nanos() - echo.answeredAtNanos() >= resendAfterNanos()) {
        // If it had come, it would be synced and answered by now.
        write.sentAgain(context.nanos());
        context.output().send(recipient.node(), append(write));
      }
    }
  }

  private PresenceWanted question(long number) {
    return new PresenceWanted(configuration.segment(), configuration.epoch(), number);
  }

  private boolean isOverdue(PendingWrite write) {
    long waited = context.nanos() - write.sentAtNanos();
    return waited > resendAfterNanos() + write.bytes() * NANOS_PER_BYTE;
  }

  /** Those who need a write, and have neither answered it nor are seen to work towards it. */
  private List<Recipient> lacking(PendingWrite write) {
    long silentSince = context.nanos() - resendAfterNanos();
    List<Recipient> lacking = new ArrayList<>();
    for (Recipient recipient : recipients.all()) {
      boolean needed = write.isCommitted() ? recipient.isTracked() : recipient.takesWrites();
      if (needed
          && !write.isHeldBy(recipient.slot())
          && !recipient.isStillTaking(write.sequence(), silentSince)) {
        lacking.add(recipient);
      }
    }
    return lacking;
  }

  private long resendAfterNanos() {
    return context.settings().resendAfter().toNanos();
  }

  /**
   * How long a write may be without an answer until somebody is given up: two leases, and what the
   * bytes that are pending take on their way, unless they are about to crowd out further writes.
   */
  long patienceNanos() {
    long leases = 2 * context.settings().lease().grantedNanos();
    boolean crowded = pending.bytes() >= context.settings().pendingBytesMax() / 2;
    return crowded ? leases : leases + pending.bytes() * NANOS_PER_BYTE;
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
      pending.endWaitsForLearners(context.nanos() - resendAfterNanos());
    }
  }

  /**
   * Whether a recipient has not taken what is long committed. If many writes are pending there is
   * less time, but only for whom they are kept: others have some on their way at any moment.
   */
  boolean isOwedTooLong(Recipient recipient) {
    int max = context.settings().pendingWritesMax();
    boolean crowds =
        pending.size() >= max / 2 && pending.isHeldUpBy(recipient.slot(), Math.max(1, max / 4));
    return crowds
        || pending.isOwed(
            recipient.slot(), recipient.followsSinceNanos(), context.nanos() - patienceNanos());
  }
}
