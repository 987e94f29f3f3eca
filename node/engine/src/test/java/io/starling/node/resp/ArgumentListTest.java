package io.starling.node.resp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ArgumentListTest {
  @Test
  void returnsWhatWasAddedWhetherOrNotItIsPacked() {
    Random random = new Random(1);
    List<byte[]> plain = new ArrayList<>();
    for (int i = 0; i < ArgumentList.UNPACKED_MAX + 5_000; i++) {
      plain.add(new byte[random.nextInt(i % 10 == 0 ? 2_000 : 5)]);
      random.nextBytes(plain.getLast());
    }
    ArgumentList list = new ArgumentList();
    list.addAll(plain);

    assertArrayEquals(plain.toArray(), list.toArray());
    assertEquals(ArgumentList.longestOf(plain), ArgumentList.longestOf(list));
    assertThrows(IndexOutOfBoundsException.class, () -> list.get(plain.size()));
  }
}
