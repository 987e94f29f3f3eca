package io.starling.node.command.keyspace;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.SegmentView;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Where a SCAN over many segments goes on. The place is one in the keyspace, so it is still right
 * after another member became primary.
 *
 * <p>As text it is a number below 2^53, which every client keeps: from the top, a stamp, the
 * segment, and the place. Zero is the beginning, and the end. The stamp is 0 until the layout has a
 * descent. From then on the stamp and the unused low bits of the place hold their count.
 *
 * @param place 0 to {@link SegmentView#CURSOR_LIMIT} - 1
 */
public record ScanCursor(int segment, long place) {
  public static final ScanCursor START = new ScanCursor(0, 0);

  private static final int STAMPS = (1 << 11) - 1;

  /** Descents are counted modulo this. So many take days. */
  private static final int DESCENTS_PERIOD = STAMPS * ScanOrder.STOP_WIDTH;

  /**
   * Reads what {@link #format} wrote; empty if it is no number. If keys have moved to a segment
   * that the scan has reached, it goes back there.
   */
  public static Optional<ScanCursor> parse(byte[] text, SegmentLayout layout) {
    long number;
    try {
      number = Long.parseUnsignedLong(new String(text, StandardCharsets.US_ASCII));
    } catch (NumberFormatException notANumber) {
      return Optional.empty();
    }
    long high = Long.divideUnsigned(number, SegmentView.CURSOR_LIMIT);
    int capacity = SegmentLayout.capacityFor(layout.segmentCount());
    int segment = (int) (high % capacity);
    Layout state = layout.state();
    long stamp = high / capacity;
    long place = Long.remainderUnsigned(number, SegmentView.CURSOR_LIMIT);
    long counted = stamp + STAMPS * (place % ScanOrder.STOP_WIDTH);
    long seen =
        stamp == 0
            ? 0
            : state.getDescents()
                - (long) Math.floorMod(state.getDescents() - counted, DESCENTS_PERIOD);
    for (int lower = 0; lower <= segment && lower < state.getLastDescentsCount(); lower++) {
      if (state.getLastDescents(lower) > Math.max(0, seen)) {
        return Optional.of(new ScanCursor(lower, 0));
      }
    }
    // The last segment is always asked, because it tells if another one was added.
    return Optional.of(
        segment < layout.segmentCount()
            ? new ScanCursor(segment, stamp == 0 ? place : ScanOrder.stopOf(place))
            : new ScanCursor(layout.segmentCount() - 1, SegmentView.CURSOR_LIMIT - 1));
  }

  public String format(SegmentLayout layout) {
    int descents = equals(START) ? 0 : layout.state().getDescents();
    if (descents == 0) {
      return Long.toString(segment * SegmentView.CURSOR_LIMIT + place);
    }
    long counted = (descents - 1L) % DESCENTS_PERIOD;
    long high = (1 + counted % STAMPS) * SegmentLayout.capacityFor(layout.segmentCount()) + segment;
    return Long.toString(
        high * SegmentView.CURSOR_LIMIT + ScanOrder.stopOf(place) + counted / STAMPS);
  }
}
