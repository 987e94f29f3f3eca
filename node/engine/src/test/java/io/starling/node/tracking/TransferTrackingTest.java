package io.starling.node.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a change of the layout invalidates. The keys b, c, d and a begin in segments 0 to 3. */
class TransferTrackingTest {
  private static final List<Key> MOVING = List.of(Key.of("c"));

  private SegmentLayout layout = new SegmentLayout(4);
  private final TrackingTable table = new TrackingTable(layout);
  private final List<Integer> asked = new ArrayList<>();
  private final FeedSubscriptions feeds = new FeedSubscriptions(table, asked::add);
  private final TrackedClient reader = new TrackedClient(1, () -> {});
  private final TrackedClient broadcast = new TrackedClient(2, () -> {});
  private final long[] sequences = new long[5];
  private long nanos;

  TransferTrackingTest() {
    passSeconds(1);
    table.open(reader, List.of());
    table.open(broadcast, List.of(Key.of("other:")));
    table.read(reader, List.of(Key.of("a"), Key.of("b"), Key.of("c"), Key.of("d")));
  }

  private void passSeconds(int seconds) {
    for (int tick = 0; tick < 10 * seconds; tick++) {
      nanos += FeedSubscriptions.TICK.toNanos();
      feeds.tick(layout, nanos);
      asked.forEach(each -> feeds.renewed(each, 1, sequences[each], layout.generation(each)));
      asked.clear();
    }
  }

  private static List<List<Key>> mailOf(TrackedClient client) {
    return client.takeMail().stream().map(each -> List.copyOf(each.keys())).toList();
  }

  @Test
  void aTransferInvalidatesOnlyTheKeysThatItMoves() {
    layout = Layouts.withQuarterIn(2, layout);
    passSeconds(5);

    assertEquals(List.of(MOVING), mailOf(reader));
    assertEquals(List.of(), mailOf(broadcast));
  }

  @Test
  void manyKeysStayUnderTheirOldSegmentUntilAGap() {
    table.read(reader, IntStream.range(0, 20_000).mapToObj(i -> Key.of("{c}" + i)).toList());
    layout = Layouts.withQuarterIn(2, layout);
    passSeconds(5);
    assertEquals(20_004, table.keyCount());

    sequences[2]++;
    passSeconds(2);
    assertEquals(2, table.keyCount());
  }

  @Test
  void aSplitInvalidatesOnlyTheKeysThatItMoves() {
    layout = Layouts.withAddedSegment(layout);
    passSeconds(1);
    layout = Layouts.withQuarterIn(4, layout);
    passSeconds(5);

    assertEquals(List.of(MOVING), mailOf(reader));
    assertEquals(List.of(), mailOf(broadcast));
  }

  @Test
  void aNewSegmentThatHasKeysBeforeItIsHeardIsAGap() {
    layout = Layouts.withQuarterIn(4, Layouts.withAddedSegment(layout));
    passSeconds(1);

    assertEquals(List.of(), mailOf(broadcast).getFirst());
  }

  @Test
  void aGapCoversTheKeysThatHaveOnlyPassedThroughTheSegment() {
    layout = Layouts.withQuarterIn(1, Layouts.withQuarterIn(2, layout));
    sequences[2]++;
    passSeconds(2);

    assertEquals(List.of(List.of(Key.of("d")), MOVING), mailOf(reader));
  }
}
