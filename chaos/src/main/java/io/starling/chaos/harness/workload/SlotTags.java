package io.starling.chaos.harness.workload;

import io.starling.storage.id.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds hash tags for slots spread evenly over all of them. */
final class SlotTags {
  private SlotTags() {}

  /** A tag for the middle slot of each of that many equal parts of the slots. */
  static List<String> spread(int parts) {
    return spread(parts, 0);
  }

  /** The same for the slot after each: of the same segment, as long as one has several. */
  static List<String> beside(int parts) {
    return spread(parts, 1);
  }

  private static List<String> spread(int parts, int offset) {
    String[] tags = new String[parts];
    int missing = parts;
    for (int number = 0; missing > 0; number++) {
      String tag = Integer.toString(number, 36);
      int slot = HashSlot.of(tag.getBytes(StandardCharsets.US_ASCII));
      int part = slot * parts / HashSlot.COUNT;
      boolean wanted = slot == (2 * part + 1) * HashSlot.COUNT / (2 * parts) + offset;
      if (wanted && tags[part] == null) {
        tags[part] = tag;
        missing--;
      }
    }
    return new ArrayList<>(Arrays.asList(tags));
  }
}
