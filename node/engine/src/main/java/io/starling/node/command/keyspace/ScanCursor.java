package io.starling.node.command.keyspace;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.SegmentView;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Where a SCAN over many segments goes on (docs/design/transfers.md#scans). The place is one in the
 * keyspace, so it is still right after another member became primary.
 *
 * <p>As text it is a number below 2^53, which every client keeps: from the top, a stamp, the
 * segment, and the place. Zero is the beginning, and the end. The stamp is 0 until the layout has a
 * descent. From then on the stamp and the unused low bits of the place hold the count of descents,
 * lowered by one window for each later pass. Those passes need feature level 4.
 *
 * @param place 0 to {@link SegmentView#CURSOR_LIMIT} - 1
 * @param descents only a later descent can have moved a key behind the cursor unseen
 */
public record ScanCursor(int segment, long place, Pass pass, long descents) {
  public static final ScanCursor START = new ScanCursor(0, 0, Pass.ONLY, 0);

  private static final int STAMPS = (1 << 11) - 1;

  /** Descents are counted modulo this. */
  private static final int PERIOD = STAMPS * ScanOrder.STOP_WIDTH;

  /** The counts of one pass. The latest count is in the middle, since a node may lag behind. */
  private static final int WINDOW = PERIOD / 3;

  private static final long LAST_PLACE = SegmentView.CURSOR_LIMIT - 1;

  /** A walk through the segments in ascending order. */
  public enum Pass {
    /** No key has moved behind the cursor. */
    ONLY,
    /** Keys have, so a second pass will follow. */
    FIRST,
    /** Reads only the segments that have received a descent. */
    SECOND
  }

  /** Reads what {@link #format} wrote, and updates it to a layout; empty if it is no number. */
  public static Optional<ScanCursor> parse(byte[] text, SegmentLayout layout, int featureLevel) {
    return decode(text, layout).map(cursor -> cursor.under(layout, featureLevel));
  }

  private static Optional<ScanCursor> decode(byte[] text, SegmentLayout layout) {
    long number;
    try {
      number = Long.parseUnsignedLong(new String(text, StandardCharsets.US_ASCII));
    } catch (NumberFormatException notANumber) {
      return Optional.empty();
    }
    long high = Long.divideUnsigned(number, SegmentView.CURSOR_LIMIT);
    int capacity = SegmentLayout.capacityFor(layout.segmentCount());
    int segment = (int) (high % capacity);
    long stamp = high / capacity;
    long place = Long.remainderUnsigned(number, SegmentView.CURSOR_LIMIT);
    if (stamp == 0) {
      return Optional.of(new ScanCursor(segment, place, Pass.ONLY, 0));
    }
    long latest = layout.state().getDescents();
    long counted = stamp + STAMPS * (place % ScanOrder.STOP_WIDTH);
    int age = Math.floorMod(latest + WINDOW / 2 - counted, PERIOD) % (3 * WINDOW);
    long descents = Math.max(0, latest + WINDOW / 2 - age % WINDOW);
    return Optional.of(
        new ScanCursor(segment, ScanOrder.stopOf(place), Pass.values()[age / WINDOW], descents));
  }

  /**
   * Goes back at once while the next call may reach release 0.3.0. A node of that which has yet to
   * learn of the descent would end the scan without its second pass.
   */
  private ScanCursor under(SegmentLayout layout, int featureLevel) {
    ScanCursor updated = under(layout);
    return featureLevel < FeatureLevel.RESILIENT && pass == Pass.ONLY && updated.pass != Pass.ONLY
        ? new ScanCursor(lowestRefilled(layout), 0, Pass.ONLY, layout.state().getDescents())
        : updated;
  }

  /** Takes account of the transfers up to a layout. The other methods need that. */
  public ScanCursor under(SegmentLayout layout) {
    long latest = layout.state().getDescents();
    if (segment >= layout.segmentCount()) {
      // The last segment is always asked, because it tells if another one was added.
      return new ScanCursor(layout.segmentCount() - 1, LAST_PLACE, pass, descents).under(layout);
    }
    if (pass == Pass.ONLY) {
      return lowestRefilled(layout) < (place == 0 ? segment : segment + 1)
          ? new ScanCursor(segment, place, Pass.FIRST, descents).under(layout)
          : new ScanCursor(segment, place, pass, Math.max(descents, latest));
    }
    boolean leavesWindow = latest - descents > WINDOW / 4;
    return leavesWindow || (pass == Pass.SECOND && layout.lastRelayedDescent() > descents)
        ? new ScanCursor(Math.min(segment, lowestRefilled(layout)), 0, Pass.FIRST, latest)
        : this;
  }

  /**
   * Where to ask the segment. One that a second pass need not read is asked for its last place,
   * because its refusal would show that the layout is outdated.
   */
  public long placeToAsk(SegmentLayout layout) {
    return pass == Pass.SECOND && !isRefilled(segment, layout) ? LAST_PLACE : place;
  }

  /**
   * The cursor after the segment's answer; null at the end of the scan.
   *
   * @param nextPlace 0 at the end of the segment
   */
  public @Nullable ScanCursor after(long nextPlace, SegmentLayout layout) {
    if (nextPlace != 0) {
      return new ScanCursor(segment, nextPlace, pass, descents);
    }
    if (segment + 1 < layout.segmentCount()) {
      return startOf(segment + 1);
    }
    if (pass != Pass.FIRST) {
      return null;
    }
    return layout.lastRelayedDescent() > descents
        ? new ScanCursor(lowestRefilled(layout), 0, Pass.FIRST, layout.state().getDescents())
        : new ScanCursor(0, 0, Pass.SECOND, descents);
  }

  /** The start of another segment in the same pass. */
  public ScanCursor startOf(int other) {
    return new ScanCursor(other, 0, pass, descents);
  }

  /** This cursor, or the next one in a segment that is wanted; null if the scan ends before. */
  public @Nullable ScanCursor within(IntPredicate wanted, SegmentLayout layout) {
    ScanCursor next = this;
    while (next != null && !wanted.test(next.segment)) {
      next = next.after(0, layout);
    }
    return next;
  }

  private boolean isRefilled(int number, SegmentLayout layout) {
    Layout state = layout.state();
    return number < state.getLastDescentsCount() && state.getLastDescents(number) > descents;
  }

  /** The number of segments if none has received a later descent. */
  private int lowestRefilled(SegmentLayout layout) {
    for (int lowest = 0; lowest < layout.state().getLastDescentsCount(); lowest++) {
      if (isRefilled(lowest, layout)) {
        return lowest;
      }
    }
    return layout.segmentCount();
  }

  public String format(SegmentLayout layout) {
    if (pass == Pass.ONLY && descents == 0) {
      return Long.toString(segment * SegmentView.CURSOR_LIMIT + place);
    }
    long windows =
        switch (pass) {
          case ONLY -> 0;
          case FIRST -> 1;
          case SECOND -> 2;
        };
    long counted = Math.floorMod(descents - 1 - windows * WINDOW, PERIOD);
    long high = (1 + counted % STAMPS) * SegmentLayout.capacityFor(layout.segmentCount()) + segment;
    return Long.toString(
        high * SegmentView.CURSOR_LIMIT + ScanOrder.stopOf(place) + counted / STAMPS);
  }
}
