package io.starling.node.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.transaction.LayoutChange;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.FirstMember;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Records in a layout what an operator or a rule has decided. No key moves yet: that is the work of
 * a {@link LayoutTask}. Each method throws {@link RefusedException} with the reason if it cannot.
 *
 * @param automatic whether a rule orders the splits and merges, which then need room to spare
 */
public record LayoutOrders(
    SegmentLayout layout, long wallMillis, String reason, boolean automatic) {
  public static final int GROUPS_MAX = 256;
  public static final int PREFIX_BYTES_MAX = 128;
  private static final int DECLINED_MAX = 64;
  private static final int RANGES_MAX = 4 * SegmentLayout.ELASTIC_SEGMENTS_MAX;

  public LayoutOrders {
    require(
        layout.segmentCount() <= SegmentLayout.ELASTIC_SEGMENTS_MAX,
        "a cluster of more than "
            + SegmentLayout.ELASTIC_SEGMENTS_MAX
            + " segments keeps its layout");
  }

  /** The orders of an operator. */
  public LayoutOrders(SegmentLayout layout, long wallMillis, String reason) {
    this(layout, wallMillis, reason, /* automatic= */ false);
  }

  public LayoutOrders automatically() {
    return new LayoutOrders(layout, wallMillis, reason, /* automatic= */ true);
  }

  public LayoutChange addGroup(ByteString prefix, boolean learned) {
    return addGroups(List.of(prefix), homes().getFirst(), learned);
  }

  /** Gives several prefixes one home. */
  public LayoutChange addGroups(List<ByteString> prefixes, int home, boolean learned) {
    require(!isMerging(home), "segment " + home + " is being merged");
    LayoutDraft draft = new LayoutDraft(layout);
    for (ByteString prefix : prefixes) {
      require(!learned || mayLearn(prefix), "such a group was removed");
      int index = placeOf(prefix, draft.next.getGroupsList());
      KeyGroup group =
          KeyGroup.newBuilder()
              .setPrefix(prefix)
              .setHome(home)
              .setLearned(learned)
              .setReason(reason)
              .build();
      draft.next.addGroups(index, group);
      recordStart(draft, new LayoutTask.Grouping(layout, group));
    }
    return draft.done();
  }

  private static int placeOf(ByteString prefix, List<KeyGroup> groups) {
    String text = prefix.toString(ISO_8859_1);
    require(
        !text.isEmpty() && text.length() <= PREFIX_BYTES_MAX,
        "a prefix has 1 to " + PREFIX_BYTES_MAX + " bytes");
    require(
        !text.contains("{") && !text.contains("}"),
        "a prefix cannot contain braces; it is matched against the hash tag of a key that has one");
    require(groups.size() < GROUPS_MAX, "there are already " + GROUPS_MAX + " groups");
    int index = 0;
    for (KeyGroup other : groups) {
      require(
          !overlap(prefix, other.getPrefix()),
          "the prefix overlaps group "
              + LayoutTask.quoted(other.getPrefix())
              + (other.getRemoving() ? ", which is still being removed" : ""));
      index +=
          ByteString.unsignedLexicographicalComparator().compare(other.getPrefix(), prefix) < 0
              ? 1
              : 0;
    }
    return index;
  }

  /** Whether no operator has removed an overlapping prefix, and it is not postponed. */
  public boolean mayLearn(ByteString prefix) {
    return layout.state().getDeclinedList().stream().noneMatch(other -> overlap(prefix, other))
        && !isPostponed(prefix);
  }

  /** Whether a learned group with this prefix, or one that encloses it, was lately given up. */
  public boolean isPostponed(ByteString prefix) {
    return layout.state().getPostponedList().stream()
        .anyMatch(
            each -> prefix.startsWith(each.getPrefix()) && wallMillis < each.getUntilMillis());
  }

  private static boolean overlap(ByteString one, ByteString other) {
    return one.startsWith(other) || other.startsWith(one);
  }

  /**
   * The segments that could be a home, those with the fewest groups first. Among them the highest
   * comes first: keys that move up make no scan go back.
   */
  public List<Integer> homes() {
    return IntStream.range(0, layout.segmentCount())
        .filter(segment -> !isMerging(segment))
        .boxed()
        .sorted(Comparator.comparingLong(this::groupsIn).thenComparing(Comparator.reverseOrder()))
        .toList();
  }

  /**
   * Also resumes a removal that was cancelled.
   *
   * @param declined whether the prefix must never be learned again, and not just for a while
   */
  public LayoutChange removeGroup(ByteString prefix, boolean declined) {
    LayoutDraft draft = new LayoutDraft(layout);
    startRemoval(draft, prefix, declined);
    return draft.done();
  }

  private void startRemoval(LayoutDraft draft, ByteString prefix, boolean declined) {
    int index = groups().stream().map(KeyGroup::getPrefix).toList().indexOf(prefix);
    require(index >= 0, "there is no group " + LayoutTask.quoted(prefix));
    KeyGroup old = groups().get(index);
    require(!old.getRemoving() || old.getSuspended(), "the group is already being removed");
    KeyGroup group = old.toBuilder().setRemoving(true).clearSuspended().setReason(reason).build();
    draft.next.setGroups(index, group);
    if (declined) {
      List<ByteString> earlier = List.copyOf(draft.next.getDeclinedList());
      draft
          .next
          .clearDeclined()
          .addDeclined(prefix)
          .addAllDeclined(
              earlier.stream()
                  .filter(other -> !other.equals(prefix))
                  .limit(DECLINED_MAX - 1)
                  .toList());
    } else if (!old.getSuspended()) {
      draft.postpone(prefix, wallMillis);
    }
    recordStart(draft, new LayoutTask.Grouping(layout, group));
  }

  /**
   * Gives some slots of a segment to a spare one, or else to a new one.
   *
   * @param members of a new segment, its primary first
   */
  public LayoutChange split(SegmentLayout.Range slots, double loadShare, List<NodeId> members) {
    return split(slots, loadShare, members, spare -> true);
  }

  /** Passes over the spares that are not {@code usable}. */
  public LayoutChange split(
      SegmentLayout.Range slots, double loadShare, List<NodeId> members, IntPredicate usable) {
    requireFree(slots.segment());
    int count = LayoutTask.slotsOf(layout, slots);
    require(
        count > 0
            && (count < LayoutTask.slotsOf(layout, allOf(slots.segment()))
                || groupsIn(slots.segment()) > 0),
        "both parts of segment " + slots.segment() + " need a slot");
    require(
        layout.state().getRangeEndsCount() < RANGES_MAX,
        "the slots are in too many ranges; merge segments first");
    int target =
        IntStream.range(0, layout.segmentCount())
            .filter(this::isSpare)
            .filter(usable)
            .max()
            .orElse(layout.segmentCount());
    LayoutDraft draft = new LayoutDraft(layout);
    if (target == layout.segmentCount()) {
      require(
          target < SegmentLayout.ELASTIC_SEGMENTS_MAX, "there are already " + target + " segments");
      require(!isBusy(target), "another segment is being created; try again shortly");
      chooseNextMembers(draft, members);
    }
    return started(draft, move(slots, target).setLoadShare((float) loadShare));
  }

  /** Those of a cancelled split stay. */
  private void chooseNextMembers(LayoutDraft draft, List<NodeId> members) {
    if (layout.state().getNextMembersCount() > 0) {
      draft
          .next
          .clearMoves()
          .addAllMoves(moves().stream().filter(move -> !move.getPlaceholder()).toList());
    } else {
      require(!members.isEmpty(), "a member of the segment is being drained, or is not known yet");
      members.forEach(node ->
          draft.next.addNextMembers(
              FirstMember.newBuilder().setHigh(node.high()).setLow(node.low())));
    }
  }

  /** Gives all slots of a segment to another. It stays as a spare. */
  public LayoutChange merge(int source, int target) {
    requireFree(source);
    requireFree(target);
    require(source != target, "a segment cannot be merged with itself");
    require(groupsIn(source) == 0, "segment " + source + " is the home of a key group");
    require(!isSpare(source), "segment " + source + " has no slots");
    return started(
        new LayoutDraft(layout), move(allOf(source), target).setMerges(true).setLoadShare(1));
  }

  /**
   * Ends the split or merge of a segment, or else the forming of all groups in it, or else the
   * removal of one. The slots that have moved stay where they are, but groups that were being
   * formed are removed.
   */
  public LayoutChange cancel(int segment) {
    LayoutTask task =
        LayoutTask.all(layout).reversed().stream()
            .filter(each -> each.segments().getFirst() == segment)
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(
                    "segment "
                        + segment
                        + " is not being split or merged, and no group in it is changing"));
    return switch (task) {
      case LayoutTask.Reslotting reslotting -> cancel(reslotting);
      case LayoutTask.Grouping(SegmentLayout _, KeyGroup group) ->
          formingIn(segment).isEmpty() ? suspendRemoval(group) : cancelForming(segment);
    };
  }

  private List<KeyGroup> formingIn(int home) {
    return groups().stream()
        .filter(group ->
            group.getHome() == home && !group.getRemoving() && !SegmentLayout.isFormed(group))
        .toList();
  }

  private LayoutChange cancelForming(int home) {
    LayoutDraft draft = new LayoutDraft(layout);
    formingIn(home).forEach(group -> startRemoval(draft, group.getPrefix(), /* declined= */ true));
    return draft.done();
  }

  /** A new segment keeps its first configuration, since a number must never get a second one. */
  private LayoutChange cancel(LayoutTask.Reslotting task) {
    LayoutDraft draft = new LayoutDraft(layout);
    SlotMove move = task.move();
    draft.next.removeMoves(moves().indexOf(move));
    if (move.getTarget() == layout.segmentCount()) {
      draft.next.addMoves(
          move.toBuilder().setSource(SegmentLayout.ELASTIC_SEGMENTS_MAX - 1).setPlaceholder(true));
    }
    return recordCancellation(draft, task)
        .movedLoad(move.getLoadShare() * task.progress())
        .cancelled()
        .done();
  }

  LayoutChange suspendRemoval(KeyGroup group) {
    LayoutDraft draft = new LayoutDraft(layout);
    draft.next.setGroups(
        groups().indexOf(group), group.toBuilder().setSuspended(true).setReason(reason));
    draft.postpone(group.getPrefix(), wallMillis);
    return recordCancellation(draft, new LayoutTask.Grouping(layout, group)).done();
  }

  /** Stores the layout again in a segment that has lost it. */
  public LayoutChange restore(int segment) {
    LayoutDraft draft = new LayoutDraft(layout).renew(segment);
    draft.record(wallMillis, "restored the layout of segment " + segment, reason, List.of(segment));
    return new LayoutChange(layout, draft.done().next(), null, /* restores= */ true);
  }

  private SlotMove.Builder move(SegmentLayout.Range slots, int target) {
    return SlotMove.newBuilder()
        .setSource(slots.segment())
        .setTarget(target)
        .setFirstSlot(slots.first())
        .setEndSlot(slots.end())
        .setSlots(LayoutTask.slotsOf(layout, slots))
        .setAutomatic(automatic)
        .setReason(reason);
  }

  private LayoutChange started(LayoutDraft draft, SlotMove.Builder move) {
    draft.next.addMoves(move);
    return started(draft, new LayoutTask.Reslotting(layout, move.build()));
  }

  private LayoutChange started(LayoutDraft draft, LayoutTask task) {
    recordStart(draft, task);
    return draft.done();
  }

  private void recordStart(LayoutDraft draft, LayoutTask task) {
    draft.record(wallMillis, "started: " + task.title(), reason, task.segments());
  }

  private LayoutDraft recordCancellation(LayoutDraft draft, LayoutTask task) {
    return draft.record(wallMillis, "cancelled: " + task.title(), reason, task.segments());
  }

  private static SegmentLayout.Range allOf(int segment) {
    return new SegmentLayout.Range(0, HashSlot.COUNT, segment);
  }

  private void requireFree(int segment) {
    require(
        segment >= 0 && segment < layout.segmentCount(),
        "there is no segment " + segment + "; the last is " + (layout.segmentCount() - 1));
    require(!isBusy(segment), "segment " + segment + " is already part of a split or merge");
  }

  private boolean isSpare(int segment) {
    return layout.firstSlot(segment) < 0 && groupsIn(segment) == 0 && !isBusy(segment);
  }

  /** Whether it is part of a split or merge. */
  public boolean isBusy(int segment) {
    return moves().stream()
        .filter(move -> !move.getPlaceholder())
        .anyMatch(move -> move.getSource() == segment || move.getTarget() == segment);
  }

  private boolean isMerging(int segment) {
    return moves().stream().anyMatch(move -> move.getMerges() && move.getSource() == segment);
  }

  private long groupsIn(int segment) {
    return groups().stream().filter(group -> group.getHome() == segment).count();
  }

  private List<KeyGroup> groups() {
    return layout.state().getGroupsList();
  }

  private List<SlotMove> moves() {
    return layout.state().getMovesList();
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new RefusedException(otherwise);
    }
  }
}
