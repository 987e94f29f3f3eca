package io.starling.node.tracking;

import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.util.List;

/** Changes of a layout that was founded with four segments. */
final class Layouts {
  static final int QUARTER = HashSlot.COUNT / 4;

  private Layouts() {}

  /** Transfers the slots that segment 1 was founded with. */
  static SegmentLayout withQuarterIn(int target, SegmentLayout before) {
    Layout.Builder next = next(before, before.segmentCount());
    return new SegmentLayout(
        next.clearRangeEnds()
            .addAllRangeEnds(List.of(QUARTER, 2 * QUARTER, 3 * QUARTER, 4 * QUARTER))
            .clearRangeSegments()
            .addAllRangeSegments(List.of(0, target, 2, 3))
            .setGenerations(before.segmentOfSlot(QUARTER), next.getVersion())
            .setGenerations(target, next.getVersion())
            .setGainedAt(target, next.getVersion())
            .build());
  }

  static SegmentLayout withAddedSegment(SegmentLayout before) {
    Layout.Builder next = next(before, before.segmentCount() + 1);
    return new SegmentLayout(
        next.setGenerations(before.segmentCount() - 1, next.getVersion())
            .setGenerations(before.segmentCount(), next.getVersion())
            .build());
  }

  private static Layout.Builder next(SegmentLayout before, int segments) {
    Layout.Builder next = before.state().toBuilder().setVersion(before.version() + 1);
    while (next.getGenerationsCount() < segments) {
      next.addGenerations(0).addGainedAt(0);
    }
    return next;
  }
}
