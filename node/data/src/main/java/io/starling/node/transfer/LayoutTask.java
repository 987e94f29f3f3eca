package io.starling.node.transfer;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FindKeys;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change that a layout has recorded, and that is carried out in the order of the slots. */
public sealed interface LayoutTask {

  String title();

  String reason();

  /** The primary of the first one carries it out. */
  List<Integer> segments();

  /** The share of its slots that is done, 0 to 1. */
  double progress();

  /** The largest step that could come next. */
  Stretch next();

  /** The change that takes the {@link #next} stretch, up to a slot within it. */
  LayoutChange advance(int endSlot, long wallMillis);

  /**
   * What to do in place of transferring an oversized slot, which comes next; null if it must move.
   */
  @Nullable LayoutChange avoid(int slot, long wallMillis);

  /** Ends it, or begins to undo it, because it cannot go on. */
  LayoutChange giveUp(LayoutOrders orders);

  /**
   * Consecutive slots whose keys go from one segment to one other, or stay where they are.
   *
   * @param keys begin with the stretch, and end with the last slot that will leave this source
   */
  record Stretch(int source, int target, int endSlot, FindKeys keys) {
    private static Stretch of(
        SegmentLayout.Range slots,
        int target,
        ByteString prefix,
        int searchEnd,
        boolean automatic) {
      return new Stretch(
          slots.segment(),
          target,
          slots.end(),
          FindKeys.newBuilder()
              .setPrefix(prefix)
              .setFirstSlot(slots.first())
              .setEndSlot(searchEnd)
              .setAutomatic(automatic)
              .build());
    }

    public boolean movesKeys() {
      return source != target && endSlot > keys.getFirstSlot();
    }

    private LayoutDraft draft(SegmentLayout layout, int end) {
      LayoutDraft draft = new LayoutDraft(layout);
      if (movesKeys()) {
        draft.transfer(source, target, keys.toBuilder().setEndSlot(end).build());
      }
      return draft;
    }
  }

  static List<LayoutTask> all(SegmentLayout layout) {
    return Stream.<LayoutTask>concat(
            layout.state().getGroupsList().stream()
                .filter(group ->
                    group.getRemoving() ? !group.getSuspended() : !SegmentLayout.isFormed(group))
                .map(group -> new Grouping(layout, group)),
            layout.state().getMovesList().stream()
                .filter(move -> !move.getPlaceholder())
                .map(move -> new Reslotting(layout, move)))
        .toList();
  }

  /** How many slots of a range its segment owns. */
  static int slotsOf(SegmentLayout layout, SegmentLayout.Range within) {
    return layout.rangesOf(within.segment()).stream()
        .mapToInt(own ->
            Math.max(0, Math.min(own.end(), within.end()) - Math.max(own.first(), within.first())))
        .sum();
  }

  /** A prefix as printable text. */
  static String quoted(ByteString prefix) {
    return "'" + TextFormat.escapeBytes(prefix) + "'";
  }

  private static void finish(LayoutTask task, LayoutDraft draft, long wallMillis) {
    draft.record(wallMillis, "finished: " + task.title(), task.reason(), task.segments());
  }

  /** Forms or removes a group. */
  record Grouping(SegmentLayout layout, KeyGroup group) implements LayoutTask {
    @Override
    public String title() {
      return (group.getRemoving() ? "remove group %s from segment %d" : "group %s in segment %d")
          .formatted(quoted(group.getPrefix()), group.getHome());
    }

    @Override
    public String reason() {
      return group.getReason();
    }

    @Override
    public List<Integer> segments() {
      return List.of(group.getHome());
    }

    @Override
    public double progress() {
      return (double) position() / Math.max(1, goal());
    }

    @Override
    public @Nullable LayoutChange avoid(int slot, long wallMillis) {
      return group.getLearned() && !group.getRemoving()
          ? new LayoutOrders(
                  layout,
                  wallMillis,
                  "Its keys in slot " + slot + " are too large to move in a short pause.")
              .removeGroup(group.getPrefix(), /* declined= */ false)
          : null;
    }

    @Override
    public LayoutChange giveUp(LayoutOrders orders) {
      return group.getRemoving()
          ? orders.suspendRemoval(group)
          : orders.removeGroup(group.getPrefix(), /* declined= */ false);
    }

    /** Whether it was learned, and no operator has removed it. */
    public boolean isAutomatic() {
      return group.getLearned() && !layout.state().getDeclinedList().contains(group.getPrefix());
    }

    private int position() {
      return group.getRemoving() ? group.getFirstSlot() : group.getEndSlot();
    }

    private int goal() {
      return group.getRemoving() ? group.getEndSlot() : HashSlot.COUNT;
    }

    @Override
    public Stretch next() {
      SegmentLayout.Range natural =
          layout.ranges().stream()
              .filter(range -> range.end() > position())
              .findFirst()
              .orElseThrow();
      int end = Math.min(natural.end(), goal());
      return group.getRemoving()
          ? Stretch.of(
              new SegmentLayout.Range(position(), end, group.getHome()),
              natural.segment(),
              group.getPrefix(),
              goal(),
              isAutomatic())
          : Stretch.of(
              new SegmentLayout.Range(position(), end, natural.segment()),
              group.getHome(),
              group.getPrefix(),
              end,
              isAutomatic());
    }

    @Override
    public LayoutChange advance(int endSlot, long wallMillis) {
      LayoutDraft draft = next().draft(layout, endSlot);
      int index = layout.state().getGroupsList().indexOf(group);
      if (!group.getRemoving()) {
        draft.next.setGroups(index, group.toBuilder().setEndSlot(endSlot));
      } else if (endSlot < goal()) {
        draft.next.setGroups(index, group.toBuilder().setFirstSlot(endSlot));
      } else {
        draft.next.removeGroups(index);
      }
      if (endSlot == goal()) {
        // Connections learn from this that the group is complete.
        finish(this, draft.renew(group.getHome()), wallMillis);
      }
      return draft.done();
    }
  }

  /** A split or merge. */
  record Reslotting(SegmentLayout layout, SlotMove move) implements LayoutTask {
    @Override
    public String title() {
      return move.getMerges()
          ? "merge segment %d into %d".formatted(move.getSource(), move.getTarget())
          : "split slots %d-%d of segment %d into %d"
              .formatted(
                  move.getFirstSlot(), move.getEndSlot() - 1, move.getSource(), move.getTarget());
    }

    @Override
    public String reason() {
      return move.getReason();
    }

    @Override
    public List<Integer> segments() {
      return List.of(move.getSource(), move.getTarget());
    }

    @Override
    public double progress() {
      return 1 - (double) slotsFrom(move.getFirstSlot()) / move.getSlots();
    }

    @Override
    public LayoutChange avoid(int slot, long wallMillis) {
      LayoutDraft draft =
          new LayoutDraft(layout)
              .record(
                  wallMillis,
                  "left slot " + slot + " in segment " + move.getSource(),
                  "Its keys are too large to move in a short pause.",
                  segments());
      draft.next.setMoves(
          layout.state().getMovesList().indexOf(move), move.toBuilder().setFirstSlot(slot + 1));
      return reach(slot + 1, draft, wallMillis);
    }

    @Override
    public LayoutChange giveUp(LayoutOrders orders) {
      return orders.cancel(move.getSource());
    }

    private int slotsFrom(int slot) {
      return slotsOf(layout, new SegmentLayout.Range(slot, move.getEndSlot(), move.getSource()));
    }

    @Override
    public Stretch next() {
      SegmentLayout.Range own =
          layout.rangesOf(move.getSource()).stream()
              .filter(range -> range.end() > move.getFirstSlot())
              .findFirst()
              .orElseThrow();
      int end = Math.min(own.end(), move.getEndSlot());
      return Stretch.of(
          new SegmentLayout.Range(
              Math.max(own.first(), move.getFirstSlot()), end, move.getSource()),
          move.getTarget(),
          ByteString.EMPTY,
          end,
          move.getAutomatic());
    }

    @Override
    public LayoutChange advance(int endSlot, long wallMillis) {
      Stretch stretch = next();
      LayoutDraft draft = stretch.draft(layout, endSlot);
      draft.assign(stretch.keys().getFirstSlot(), endSlot, move.getTarget());
      return reach(endSlot, draft, wallMillis);
    }

    private LayoutChange reach(int endSlot, LayoutDraft draft, long wallMillis) {
      if (slotsFrom(endSlot) == 0) {
        draft.next.removeMoves(layout.state().getMovesList().indexOf(move));
        finish(this, draft, wallMillis);
        draft.movedLoad(move.getLoadShare());
      }
      return draft.done();
    }
  }
}
