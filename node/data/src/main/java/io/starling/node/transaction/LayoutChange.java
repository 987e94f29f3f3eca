package io.starling.node.transaction;

import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The step from one version of the layout to the next.
 *
 * @param transfer null if no key changes its owner
 * @param restores whether the segment whose generation rises has lost its layout
 */
public record LayoutChange(
    SegmentLayout before, SegmentLayout next, @Nullable Transfer transfer, boolean restores) {
  /** Why a transfer waits while a member of its target lacks memory or disk space. */
  public static final String NO_ROOM = "the target has no room";

  /**
   * @param keys all that change their owner are among these
   */
  public record Transfer(int source, int target, FindKeys keys) {}

  /** Those whose generation rises, and segment 0, which orders all changes. */
  public List<Integer> participants() {
    return IntStream.range(0, next.segmentCount())
        .filter(segment -> segment == 0 || next.generation(segment) == next.version())
        .boxed()
        .toList();
  }

  /** Whether its transfer is part of the automatic removal of a group. */
  public boolean relievesSource() {
    Transfer moved = transfer;
    return moved != null
        && moved.keys().getAutomatic()
        && before.state().getGroupsList().stream()
            .anyMatch(
                group -> group.getRemoving() && group.getPrefix().equals(moved.keys().getPrefix()));
  }

  /** The version of the latest change in which a participant took part. */
  public int expectedVersionIn(int segment) {
    if (restores && next.generation(segment) == next.version()) {
      return 0;
    }
    return segment == 0 ? before.version() : before.generation(segment);
  }
}
