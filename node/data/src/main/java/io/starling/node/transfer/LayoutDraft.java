package io.starling.node.transfer;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import io.starling.storage.id.proto.LayoutProto.Postponement;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The next version of a layout, while it is being made. */
final class LayoutDraft {
  private static final int EVENTS_MAX = 16;
  private static final int POSTPONED_MAX = 64;
  private static final Duration POSTPONEMENT_MIN = Duration.ofMinutes(5);
  private static final Duration POSTPONEMENT_MAX = Duration.ofHours(6);

  final Layout.Builder next;
  private final SegmentLayout before;
  private LayoutChange.@Nullable Transfer transfer;

  LayoutDraft(SegmentLayout before) {
    this.before = before;
    this.next = before.state().toBuilder().setVersion(before.version() + 1);
    next.setLastRelayedDescent(before.lastRelayedDescent()).setRelayedAsOf(next.getVersion());
    while (next.getGenerationsCount() < before.segmentCount()) {
      append();
    }
  }

  private void append() {
    next.addGenerations(0).addGainedAt(0).addLastDescents(0);
  }

  /** Makes a segment take part, and refuse what earlier versions route. */
  LayoutDraft renew(int segment) {
    next.setGenerations(segment, next.getVersion());
    return this;
  }

  /** A scan ends in the last segment that it knows, and must learn there of this one. */
  LayoutDraft addSegment() {
    append();
    next.clearNextMembers();
    return renew(before.segmentCount() - 1).renew(before.segmentCount());
  }

  void transfer(int source, int target, FindKeys keys) {
    transfer = new LayoutChange.Transfer(source, target, keys);
    renew(source).renew(target);
    next.setGainedAt(target, next.getVersion());
    next.setLastRelayedDescent(
        Math.max(next.getLastRelayedDescent(), next.getLastDescents(source)));
    if (target < source) {
      next.setDescents(next.getDescents() + 1).setLastDescents(target, next.getDescents());
    }
  }

  /** Keeps automatic orders away from a prefix: twice as long as before, if that was lately. */
  void postpone(ByteString prefix, long wallMillis) {
    List<Postponement> earlier = before.state().getPostponedList();
    long lengthMillis =
        earlier.stream()
            .filter(each ->
                each.getPrefix().equals(prefix)
                    && wallMillis - each.getUntilMillis() < POSTPONEMENT_MAX.toMillis())
            .mapToLong(each -> Math.min(POSTPONEMENT_MAX.toMillis(), 2 * each.getLengthMillis()))
            .findFirst()
            .orElse(POSTPONEMENT_MIN.toMillis());
    next.clearPostponed()
        .addPostponed(
            Postponement.newBuilder()
                .setPrefix(prefix)
                .setUntilMillis(wallMillis + lengthMillis)
                .setLengthMillis(lengthMillis))
        .addAllPostponed(
            earlier.stream()
                .filter(each -> !each.getPrefix().equals(prefix))
                .limit(POSTPONED_MAX - 1)
                .toList());
  }

  void assign(int firstSlot, int endSlot, int segment) {
    next.clearRangeEnds().clearRangeSegments();
    int previous = -1;
    for (int slot = 0; slot < HashSlot.COUNT; slot++) {
      int owner = slot >= firstSlot && slot < endSlot ? segment : before.segmentOfSlot(slot);
      if (owner != previous) {
        next.addRangeSegments(owner).addRangeEnds(0);
      }
      next.setRangeEnds(next.getRangeEndsCount() - 1, slot + 1);
      previous = owner;
    }
  }

  LayoutDraft record(long wallMillis, String what, String reason, List<Integer> segments) {
    next.addEvents(
        LayoutEvent.newBuilder()
            .setAtMillis(wallMillis)
            .setVersion(next.getVersion())
            .setWhat(what)
            .setReason(reason)
            .addAllSegments(segments));
    if (next.getEventsCount() > EVENTS_MAX) {
      next.removeEvents(0);
    }
    return this;
  }

  /** Adds to the last event the share of its source's load that has gone to its target. */
  LayoutDraft movedLoad(double share) {
    next.getEventsBuilder(next.getEventsCount() - 1).setLoadShare((float) share);
    return this;
  }

  /** Marks the last event. */
  LayoutDraft cancelled() {
    next.getEventsBuilder(next.getEventsCount() - 1).setCancelled(true);
    return this;
  }

  LayoutChange done() {
    return new LayoutChange(
        before, new SegmentLayout(next.build()), transfer, /* restores= */ false);
  }
}
