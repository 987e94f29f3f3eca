package io.starling.node.lua.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NumbersTest {
  @Test
  void aDecimalIsReadAsJavaReadsIt() {
    SplittableRandom random = new SplittableRandom(1);
    Numbers numbers = new Machine(1 << 20).numbers();
    for (int i = 0; i < 100_000; i++) {
      StringBuilder text =
          new StringBuilder(Long.toString(random.nextLong() >> random.nextInt(64)));
      if (i % 4 > 0) {
        text.insert(random.nextInt(1, text.length() + 1), '.');
      }
      assertEquals(
          Double.parseDouble(text.toString()) + 0.0,
          numbers.parse(Strings.of(text.toString())).todouble(),
          text::toString);
    }
    for (String malformed : List.of("", "-", ".", "-.", "1.2.3", "1-", "--1")) {
      assertTrue(numbers.parse(Strings.of(malformed)).isnil(), malformed);
    }
  }
}
