package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.gossip.agreement.Configuration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EvenOutTest {
  private static final long SECOND = 1_000_000_000;

  private final EvenOut evenOut = new EvenOut();

  @Test
  void aNodeFollowsAnothersPassFromThePlacementAtRest() {
    evenOut.filling(0);
    assertEquals(Optional.empty(), evenOut.takePass(inEpoch(1), SECOND));
    assertEquals(Optional.empty(), evenOut.takePass(inEpoch(1), 2 * SECOND));
    evenOut.moving(3 * SECOND);
    assertEquals(Optional.of(inEpoch(1)), evenOut.takePass(inEpoch(2), 3 * SECOND));
    assertEquals(Optional.empty(), evenOut.takePass(inEpoch(3), 4 * SECOND));
  }

  @Test
  void passesThatChangeNothingEnd() {
    evenOut.filling(0);
    int passes = 0;
    for (int second = 1; second < 60 && evenOut.isPending(); second++) {
      passes += evenOut.takePass(inEpoch(1), second * SECOND).isPresent() ? 1 : 0;
    }
    assertEquals(3, passes);
    assertFalse(evenOut.isPending());
  }

  private static SortedMap<Integer, Configuration> inEpoch(long epoch) {
    TreeMap<Integer, Configuration> all = new TreeMap<>();
    all.put(0, new Configuration(0, epoch, World.id(1), World.ids(1, 2, 3)));
    return all;
  }
}
