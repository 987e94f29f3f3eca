package io.starling.chaos.harness.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NetworkFaultsTest {
  @Test
  void keepsOneOfThreeNodesFromTheOthers() {
    assertEquals(List.of(List.of(1)), islands(3));
  }

  @Test
  void keepsOneOrTwoOfFiveNodesFromTheOthers() {
    assertEquals(
        "[[0, 1], [1, 2], [1, 3], [1, 4], [1]]",
        islands(5).stream().map(List::toString).sorted().toList().toString());
  }

  /** All that come, each in order, if it is the second node that is hit. */
  private static List<List<Integer>> islands(int nodes) {
    SplittableRandom random = new SplittableRandom(7);
    List<List<Integer>> seen = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      List<Integer> others =
          new ArrayList<>(IntStream.range(0, nodes).filter(node -> node != 1).boxed().toList());
      Collections.shuffle(others, random);
      List<Integer> island = NetworkFaults.island(1, others, random).stream().sorted().toList();
      if (!seen.contains(island)) {
        seen.add(island);
      }
    }
    return seen;
  }
}
