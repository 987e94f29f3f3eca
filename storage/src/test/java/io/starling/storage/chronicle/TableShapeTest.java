package io.starling.storage.chronicle;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How the tables of many segments grow that are filled at the same pace. */
class TableShapeTest {
  private static final int SEGMENTS = 256;
  private static final int CHUNKS_OF_AN_ENTRY = 19;

  /** The numbers of entries at which the table of a segment is full, up to a million. */
  private static List<Long> fullAt(int segment) {
    List<Long> counts = new ArrayList<>();
    TableShape shape = TableShape.ENTRIES;
    for (long entries = room(shape); entries < 1_000_000; entries = room(shape)) {
      counts.add(entries);
      shape = grown(shape, segment, entries);
    }
    return counts;
  }

  private static long room(TableShape shape) {
    int ofASlice = Math.min(shape.entriesPerSlice(), shape.chunksPerSlice() / CHUNKS_OF_AN_ENTRY);
    return (long) shape.slices() * ofASlice;
  }

  private static TableShape grown(TableShape shape, int segment, long entries) {
    return shape.grownFor(segment, entries, entries * CHUNKS_OF_AN_ENTRY, CHUNKS_OF_AN_ENTRY);
  }

  @Test
  void notAllAreCopiedAtTheSameTime() {
    List<Long> all =
        IntStream.range(0, SEGMENTS).boxed().flatMap(each -> fullAt(each).stream()).toList();
    for (long moment = 550; moment < 900_000; moment += moment / 100) {
      long from = moment;
      long together = all.stream().filter(at -> at >= from && at < from + from / 50).count();
      assertTrue(together < 0.6 * SEGMENTS, together + " at " + moment + " entries");
    }
  }

  @Test
  void thoseThatHoldAboutAsMuchShareFewShapesAndSoTheHeadsOfTheirFiles() {
    long shapes =
        IntStream.range(3_000, 3_000 + SEGMENTS)
            .mapToObj(entries -> grown(TableShape.ENTRIES, entries % SEGMENTS, entries))
            .distinct()
            .count();
    assertTrue(shapes <= 32, shapes + " shapes");
  }
}
