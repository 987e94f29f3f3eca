package io.starling.chaos.harness.entries;

import io.starling.node.bench.Bench;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Finds the keys of a numbered sequence that hash to a given segment.
 *
 * @param names gives the name of the key with a number
 */
public record SegmentKeys(int segments, IntFunction<String> names) {
  /** The keys that {@code starling bench} uses. */
  public static SegmentKeys ofBench(int segments) {
    return new SegmentKeys(
        segments, number -> new String(Bench.key(number), StandardCharsets.UTF_8));
  }

  public int segmentOf(int number) {
    return new SegmentLayout(segments)
        .segmentOfKey(names.apply(number).getBytes(StandardCharsets.UTF_8));
  }

  /** The names of the first {@code count} keys of each segment, indexed by segment. */
  public List<List<String>> firstOfEach(int count) {
    List<List<String>> keys =
        Stream.<List<String>>generate(ArrayList::new).limit(segments).toList();
    for (int number = 0, found = 0; found < segments * count; number++) {
      List<String> ofSegment = keys.get(segmentOf(number));
      if (ofSegment.size() < count) {
        ofSegment.add(names.apply(number));
        found++;
      }
    }
    return keys;
  }
}
