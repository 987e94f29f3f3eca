package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlotTagsTest {
  private static List<Integer> slots(List<String> tags) {
    return tags.stream()
        .map(tag -> HashSlot.of(("{" + tag + "}x").getBytes(StandardCharsets.US_ASCII)))
        .toList();
  }

  @Test
  void liesInTheMiddleOfEachPart() {
    assertEquals(List.of(2048, 6144, 10240, 14336), slots(SlotTags.spread(4)));
  }

  @Test
  void hasANeighbourInTheNextSlot() {
    assertEquals(List.of(2049, 6145, 10241, 14337), slots(SlotTags.beside(4)));
  }
}
