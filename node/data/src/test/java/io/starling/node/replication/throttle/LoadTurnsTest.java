package io.starling.node.replication.throttle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.replication.protocol.LoadSettings;
import org.junit.jupiter.api.Test;

class LoadTurnsTest {
  private static final long LARGE = 1 << 20;

  private final LoadTurns turns = new LoadTurns(LoadSettings.DEFAULT);

  private void holding(int copies) {
    for (int i = 0; i < copies; i++) {
      turns.holds(LARGE);
    }
    turns.holds(0);
    turns.endRound();
  }

  @Test
  void eightCopiesComeAtATimeWhoeverSendsThem() {
    for (int i = 0; i < 8; i++) {
      assertTrue(turns.tryTake(LARGE), "copy " + i);
    }
    assertFalse(turns.tryTake(LARGE));
    holding(7);
    assertTrue(turns.tryTake(LARGE));
    assertFalse(turns.tryTake(LARGE));
  }

  @Test
  void emptyCopiesWaitForNobody() {
    holding(8);
    assertTrue(turns.tryTake(0));
    assertTrue(turns.tryTake(0));
    holding(7);
    assertTrue(turns.tryTake(LARGE), "they take no turn");
  }
}
