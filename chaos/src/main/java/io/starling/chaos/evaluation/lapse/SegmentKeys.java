package io.starling.chaos.evaluation.lapse;

import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Some keys of each segment. */
final class SegmentKeys {
  private static final int OF_EACH = 30;

  private final List<List<String>> keys = new ArrayList<>();

  SegmentKeys(int segments) {
    SegmentLayout layout = new SegmentLayout(segments);
    for (int segment = 0; segment < segments; segment++) {
      keys.add(new ArrayList<>());
    }
    int full = 0;
    for (int i = 0; full < segments; i++) {
      String key = "day:" + i;
      List<String> own = keys.get(layout.segmentOfKey(key.getBytes(StandardCharsets.UTF_8)));
      if (own.size() < OF_EACH) {
        own.add(key);
        full += own.size() == OF_EACH ? 1 : 0;
      }
    }
  }

  /** All keys of a segment. */
  List<String> of(int segment) {
    return keys.get(segment);
  }

  String any(int segment, SplittableRandom random) {
    return keys.get(segment).get(random.nextInt(OF_EACH));
  }
}
