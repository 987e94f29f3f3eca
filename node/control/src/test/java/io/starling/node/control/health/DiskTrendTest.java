package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DiskTrendTest {
  private final DiskTrend disk = new DiskTrend();

  @Test
  void aDiskThatWasAlwaysSlowIsWorseOnlyWhenItHangs() {
    observe(0, 600);
    observe(5, 3);
    observe(300, 600);
    assertFalse(disk.isWorse(1_000));
    assertTrue(disk.isWorse(2_000));
  }

  @Test
  void aDiskThatSlowsDownStaysWorseHoweverLongItLasts() {
    observe(2, 60);
    observe(300, 200_000);
    assertTrue(disk.isWorse(300));
    assertFalse(disk.isWorse(50));
  }

  private void observe(long millis, int seconds) {
    for (int i = 0; i < seconds; i++) {
      disk.observe(millis);
    }
  }
}
