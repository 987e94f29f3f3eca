package io.starling.node.transaction.participant;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one search for {@link MovingKeys} that a primary keeps between the steps of transfers. */
public final class KeySearch {
  /** After this long without a scan step or a transfer, a search gives way to another. */
  private static final Duration YIELDS_AFTER = Duration.ofSeconds(2);

  private static final Duration LIFETIME = Duration.ofSeconds(10);

  private final LongSupplier nanos;
  private @Nullable MovingKeys keys;
  private long usedNanos;
  private long advancedNanos;

  /** Where the latest transfer began. Repeating it is no progress. */
  private int takenSlot = -1;

  KeySearch(LongSupplier nanos) {
    this.nanos = nanos;
  }

  Reply find(CommandView view, FindKeys wanted) {
    SegmentCopy copy = view.storedEntries().copy();
    MovingKeys found = keys;
    if (found != null && !found.hasPurposeOf(wanted) && !hasPassed(YIELDS_AFTER, advancedNanos)) {
      return StepStatus.CONFLICT.reply();
    }
    if (found == null || !found.serves(copy, view.services().layouts().get(), wanted)) {
      close();
      found = new MovingKeys(copy, view.services().layouts().get(), wanted);
      found.open();
    }
    usedNanos = nanos.getAsLong();
    if (!found.isScanned()) {
      advancedNanos = usedNanos;
    }
    keys = found;
    view.charge(found.scanMore());
    if (found.isIncomplete()) {
      close();
      throw new RefusedException("the primary's copy is damaged");
    }
    if (found.isImmovable()) {
      close();
      return new Reply.Bulk(
          FoundKeys.newBuilder().setOversized(true).setImmovable(true).build().toByteArray());
    }
    if (!found.isScanned()) {
      return StepStatus.PENDING.reply();
    }
    if (wanted.getMeasuresOnly()) {
      close();
    }
    return new Reply.Bulk(found.next(wanted).toByteArray());
  }

  /**
   * The heads of a transfer's slots; null if they have to be found again. No write of them may be
   * queued.
   */
  @Nullable Stream<Key> take(CommandView view, SegmentLayout next, FindKeys wanted) {
    MovingKeys found = keys;
    if (found == null
        || !found.serves(view.storedEntries().copy(), next, wanted)
        || !found.isScanned()
        || found.isIncomplete()
        || wanted.getEndSlot() > found.endSlot()) {
      return null;
    }
    if (wanted.getFirstSlot() != takenSlot) {
      takenSlot = wanted.getFirstSlot();
      advancedNanos = nanos.getAsLong();
    }
    if (wanted.getEndSlot() == found.endSlot()) {
      close();
    }
    return found.heads(wanted.getFirstSlot(), wanted.getEndSlot());
  }

  public boolean isOpen() {
    return keys != null;
  }

  public void tick() {
    if (keys != null && hasPassed(LIFETIME, usedNanos)) {
      close();
    }
  }

  public void close() {
    if (keys != null) {
      keys.close();
      keys = null;
    }
  }

  private boolean hasPassed(Duration time, long sinceNanos) {
    return nanos.getAsLong() - sinceNanos > time.toNanos();
  }
}
