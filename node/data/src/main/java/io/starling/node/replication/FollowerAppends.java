package io.starling.node.replication;

import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.MemoryFull;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.segment.EntrySize;
import io.starling.storage.segment.StoreCannotGrowException;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a primary's writes in order. A write whose predecessor is missing waits for the resend.
 * If that does not come, the copy is marked incomplete and takes writes in any order, so that it
 * still helps a quorum.
 */
final class FollowerAppends {
  /** Beyond either bound, writes are dropped and sent again. Waiting ends at half of it. */
  private static final int HELD_MAX = 1024;

  private static final long HELD_BYTES_MAX = 1 << 20;
  private static final int RESENDS_AWAITED = 2;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final BooleanSupplier counts;
  private final NodeId primary;
  private final boolean member;
  private final CopyOrder order;
  private final ReplicaOutput output;

  /** Whether the primary heeds reports of a shortage. An older one learns only from refusals. */
  private final boolean reportsShortage;

  private final TreeMap<Version, Append> held = new TreeMap<>();

  /** False until a write is held, so that appends in order never look at the map. */
  private boolean hadGap;

  private long heldBytes;
  private long gapSinceNanos;
  private boolean marking;
  private Version refused = Version.ZERO;
  private Version counted = Version.ZERO;

  /** An older write must not be applied: the tombstone that would stop it may have been purged. */
  private Version equalThrough = Version.ZERO;

  /**
   * @param counts whether an acknowledgement counts towards a majority now
   */
  FollowerAppends(ReplicaState replica, ReplicaContext context, BooleanSupplier counts) {
    this.replica = replica;
    this.context = context;
    this.counts = counts;
    this.member = replica.isMember();
    this.order = replica.order();
    this.output = context.output();
    this.primary = replica.configuration().primary();
    this.reportsShortage = replica.configuration().featureLevel() >= FeatureLevel.ELASTIC;
  }

  void receive(Append append) {
    if (!reportsShortage && lacksMemoryFor(append.write())) {
      refuse(append, Shortage.MEMORY);
    } else if (order.admits(append)) {
      apply(append);
    } else {
      hold(append);
    }
    if (hadGap) {
      tick();
    }
  }

  /** Whether this is the last write that was acknowledged at once, and counts in the majority. */
  boolean hasCounted(Version write) {
    return write.equals(counted) && !write.equals(Version.ZERO);
  }

  /** A synchronisation has made the copy equal to the primary's at this version. */
  void madeEqual(Version marker) {
    equalThrough = marker;
    order.reached(marker);
  }

  private void hold(Append append) {
    hadGap = true;
    if (held.isEmpty()) {
      gapSinceNanos = context.nanos();
    }
    if (held.size() < HELD_MAX
        && heldBytes < HELD_BYTES_MAX
        && held.putIfAbsent(append.write().version(), append) == null) {
      heldBytes += bytesOf(append);
    }
  }

  /** Applies the held writes that may be applied now, and stops waiting if it is time. */
  void tick() {
    if (!hadGap || held.isEmpty() || replica.isWedged()) {
      return;
    }
    while (!held.isEmpty() && order.admits(held.firstEntry().getValue())) {
      Append next = held.pollFirstEntry().getValue();
      heldBytes -= bytesOf(next);
      apply(next);
    }
    if (!held.isEmpty() && !marking && !awaitsResend()) {
      marking = true;
      order.allowGaps(
          Completeness.CATCHING_UP,
          () -> {
            marking = false;
            tick();
          });
    }
  }

  boolean hasWork() {
    return !held.isEmpty() || marking;
  }

  /** Nothing of an earlier epoch is resent, and deletes must not wait for a write without room. */
  private boolean awaitsResend() {
    Version position = order.position();
    return position != null
        && position.epoch() == replica.configuration().epoch()
        && !refused.isAfter(position)
        && held.size() < HELD_MAX / 2
        && heldBytes < HELD_BYTES_MAX / 2
        && context.nanos() - gapSinceNanos
            < RESENDS_AWAITED * context.settings().resendAfter().toNanos();
  }

  /** Drops the held writes, none of which was acknowledged. */
  void clear() {
    held.clear();
    heldBytes = 0;
  }

  private void apply(Append append) {
    Write write = append.write();
    Version version = write.version();
    try {
      SegmentCopy copy = replica.local().open();
      long bytesBefore = copy.usedBytes();
      long position = version.isAfter(equalThrough) ? copy.apply(write) : copy.lastPosition();
      order.applied(version);
      context.schedule().written(append.segment());
      if (member) {
        context.quota().changed(copy.usedBytes() - bytesBefore);
        reportIfFull(append);
      }
      Appended answer =
          new Appended(append.segment(), append.epoch(), version.sequence(), counts.getAsBoolean());
      if (TransactionRecord.requiresSync(write)) {
        output.whenLogDurable(() -> output.send(primary, answer));
      } else if (output.acknowledgesAtOnce()) {
        output.send(primary, answer);
        counted = member && answer.counts() ? version : Version.ZERO;
      } else {
        output.whenAcknowledgeable(position, () -> output.send(primary, answer));
      }
    } catch (StoreUnavailableException unavailable) {
      // The disk is not full: treated as a lost append, which the primary sends again.
    } catch (StoreCannotGrowException full) {
      refuse(append, reportsShortage ? Shortage.STORE : Shortage.DISK);
    } catch (StoreFullException | OutcomeUnknownException full) {
      refuse(append, Shortage.DISK);
    }
  }

  /** A primary could send a great deal before its next heartbeat is answered. */
  private void reportIfFull(Append append) {
    if (reportsShortage
        && !context.eviction().hasRoomAsBackup()
        && EncodedEntries.setsValue(append.write())) {
      output.send(primary, new MemoryFull(append.segment(), append.epoch()));
    }
  }

  private void refuse(Append append, Shortage shortage) {
    refused = append.write().version();
    output.send(
        primary, new AppendRefused(append.segment(), append.epoch(), refused.sequence(), shortage));
  }

  private static long bytesOf(Append append) {
    return append.write() instanceof Write.Put put
        ? put.entries().stream()
            .mapToLong(each -> EntrySize.of(each.key(), each.entry().header()))
            .sum()
        : 0;
  }

  /** What is in the reserve has its room already. */
  private boolean lacksMemoryFor(Write write) {
    return replica.isMember()
        && write instanceof Write.Put put
        && put.setsValue()
        && !context.eviction().admitsReplicatedWrite(put)
        && growth(put) > 0;
  }

  /** A write may combine deletes with other commands, and so free memory on the whole. */
  private long growth(Write.Put put) {
    SegmentCopy copy = replica.copy();
    long bytes = 0;
    for (Write.KeyedEntry each : put.entries()) {
      bytes +=
          memoryOf(each.key(), each.entry().header())
              - memoryOf(each.key(), copy == null ? null : copy.header(each.key()));
    }
    return bytes;
  }

  private static long memoryOf(Key key, @Nullable EntryHeader header) {
    return header == null || header.isTombstone() ? 0 : EntrySize.of(key, header);
  }
}
