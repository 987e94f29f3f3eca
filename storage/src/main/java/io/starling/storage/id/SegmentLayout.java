package io.starling.storage.id;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which segment owns which keys (docs/design/transfers.md). A cluster is founded with equal runs of
 * consecutive slots, at version 0. Later versions move slots, and give prefixes a home. Immutable.
 */
public final class SegmentLayout {
  /** A cluster grows to this many segments. One that was founded with more keeps its layout. */
  public static final int ELASTIC_SEGMENTS_MAX = 1024;

  private final Layout state;
  private final int founding;
  private final int version;
  private final int segmentCount;
  private final int formedGroups;
  private final @Nullable SlotTable slots;
  private final @Nullable GroupTable groups;

  /** The slots from {@code first} up to {@code end}, exclusive. */
  public record Range(int first, int end, int segment) {
    public int size() {
      return end - first;
    }
  }

  /**
   * The layout of a new cluster.
   *
   * @param segmentCount a power of two, 1 to 16384
   */
  public SegmentLayout(int segmentCount) {
    this(Layout.newBuilder().setFoundingSegments(segmentCount).build());
  }

  public SegmentLayout(Layout state) {
    this.state = state;
    this.founding = state.getFoundingSegments();
    if (Integer.bitCount(founding) != 1 || founding < 1 || founding > HashSlot.COUNT) {
      throw new IllegalArgumentException(
          "the number of segments must be a power of two from 1 to 16384, not " + founding);
    }
    this.version = state.getVersion();
    this.segmentCount = Math.max(founding, state.getGenerationsCount());
    this.formedGroups =
        (int) state.getGroupsList().stream().filter(SegmentLayout::isFormed).count();
    this.slots = state.getRangeEndsCount() == 0 ? null : new SlotTable(state);
    this.groups = state.getGroupsCount() == 0 ? null : new GroupTable(state.getGroupsList());
  }

  /**
   * @throws IllegalArgumentException if the bytes are no layout
   */
  public static SegmentLayout decode(ByteBuffer bytes) {
    try {
      return new SegmentLayout(Layout.parseFrom(bytes));
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed layout", malformed);
    }
  }

  /** Reads what {@link #toText} wrote, and throws as {@link #decode} does. */
  public static SegmentLayout ofText(String text) {
    return decode(ByteBuffer.wrap(Base64.getDecoder().decode(text)));
  }

  /** For tools that batch keys by their segments. */
  public String toText() {
    return Base64.getEncoder()
        .encodeToString(
            state.toBuilder().clearEvents().clearDeclined().clearPostponed().build().toByteArray());
  }

  /** All segment numbers of a cluster with so many segments stay below this power of two. */
  public static int capacityFor(int segmentCount) {
    return Math.max(segmentCount, ELASTIC_SEGMENTS_MAX);
  }

  public Layout state() {
    return state;
  }

  public int version() {
    return version;
  }

  /** Spare segments, which own nothing, count too. */
  public int segmentCount() {
    return segmentCount;
  }

  /** Version 0 of the same cluster. */
  public SegmentLayout founding() {
    return version == 0 ? this : new SegmentLayout(founding);
  }

  /** A request that was routed by an earlier version must not be evaluated in this segment. */
  public int generation(int segment) {
    return segment < state.getGenerationsCount() ? state.getGenerations(segment) : 0;
  }

  /** No later descent's target has lost keys since, so its keys are still there. */
  public int lastRelayedDescent() {
    return state.getRelayedAsOf() == version ? state.getLastRelayedDescent() : state.getDescents();
  }

  /** The segment that owns the keys of a hash slot, apart from grouped ones. */
  public int segmentOfSlot(int slot) {
    return slots == null ? slot * founding / HashSlot.COUNT : slots.segmentOf(slot);
  }

  public int segmentOfKey(byte[] key) {
    return segmentOfKey(key, 0, key.length);
  }

  /** The owner of a key in part of an array. */
  public int segmentOfKey(byte[] bytes, int from, int to) {
    if (version == 0) {
      return HashSlot.of(bytes, from, to) * founding / HashSlot.COUNT;
    }
    int hashedFrom = HashSlot.hashedFrom(bytes, from, to);
    KeyGroup group = groups == null ? null : groups.find(bytes, hashedFrom, to);
    if (group != null && isFormed(group)) {
      return group.getHome();
    }
    int slot = HashSlot.of(bytes, from, hashedFrom, to);
    return group != null && covers(group, slot) ? group.getHome() : segmentOfSlot(slot);
  }

  /** The group whose prefix a key has, also while it is being formed or removed. */
  public @Nullable KeyGroup groupOf(byte[] key) {
    return groups == null
        ? null
        : groups.find(key, HashSlot.hashedFrom(key, 0, key.length), key.length);
  }

  /** Whether the home of a group owns all keys with its prefix. */
  public static boolean isFormed(KeyGroup group) {
    return group.getEndSlot() - group.getFirstSlot() == HashSlot.COUNT;
  }

  /** How many groups are {@linkplain #isFormed formed}. */
  public int formedGroups() {
    return formedGroups;
  }

  private static boolean covers(KeyGroup group, int slot) {
    return slot >= group.getFirstSlot() && slot < group.getEndSlot();
  }

  /** The segments that may hold keys of a slot, in ascending order. */
  public int[] segmentsOfSlot(int slot) {
    IntStream homes =
        state.getGroupsList().stream()
            .filter(group -> covers(group, slot))
            .mapToInt(KeyGroup::getHome);
    return IntStream.concat(IntStream.of(segmentOfSlot(slot)), homes).distinct().sorted().toArray();
  }

  /** All slots, in order. */
  public List<Range> ranges() {
    if (slots == null) {
      return IntStream.range(0, founding).mapToObj(this::foundingRange).toList();
    }
    List<Range> ranges = new ArrayList<>();
    for (int i = 0; i < state.getRangeEndsCount(); i++) {
      ranges.add(
          new Range(
              i == 0 ? 0 : state.getRangeEnds(i - 1),
              state.getRangeEnds(i),
              state.getRangeSegments(i)));
    }
    return Collections.unmodifiableList(ranges);
  }

  /** The slots of a segment, in order. */
  public List<Range> rangesOf(int segment) {
    if (slots == null) {
      return segment < founding ? List.of(foundingRange(segment)) : List.of();
    }
    return ranges().stream().filter(range -> range.segment() == segment).toList();
  }

  private Range foundingRange(int segment) {
    return new Range(segment * slotsPerSegment(), (segment + 1) * slotsPerSegment(), segment);
  }

  /** The lowest slot of a segment; -1 if it has none. */
  public int firstSlot(int segment) {
    List<Range> own = rangesOf(segment);
    return own.isEmpty() ? -1 : own.getFirst().first();
  }

  /** The highest slot of a segment; -1 if it has none. */
  public int lastSlot(int segment) {
    List<Range> own = rangesOf(segment);
    return own.isEmpty() ? -1 : own.getLast().end() - 1;
  }

  /** Slots in each segment at founding. */
  public int slotsPerSegment() {
    return HashSlot.COUNT / founding;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SegmentLayout layout && state.equals(layout.state);
  }

  @Override
  public int hashCode() {
    return 31 * version + segmentCount;
  }

  @Override
  public String toString() {
    return "layout " + version + " of " + segmentCount + " segments";
  }
}
