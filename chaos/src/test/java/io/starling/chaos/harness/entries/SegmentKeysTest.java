package io.starling.chaos.harness.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SegmentKeysTest {
  @Test
  void findsDistinctKeysInEverySegment() {
    List<List<String>> keys = SegmentKeys.ofBench(64).firstOfEach(3);
    for (int segment = 0; segment < 64; segment++) {
      assertEquals(3, Set.copyOf(keys.get(segment)).size());
      for (String key : keys.get(segment)) {
        assertEquals(segment, HashSlot.of(key.getBytes(StandardCharsets.UTF_8)) / 256);
      }
    }
  }
}
