package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.buffer.BufferAllowance;
import org.junit.jupiter.api.Test;

final class AllowanceRuleTest {
  private static final long MIB = 1 << 20;
  private static final long STORED = 1_000 * MIB;
  private static final long AMPLE = 100 * STORED;

  @Test
  void buffersTakeASixthOfTheDataAndTheJournalHalf() {
    assertEquals(
        new BufferAllowance(1.0 / 6, STORED / 2), AllowanceRule.of(STORED, AMPLE, AMPLE, 0));
  }

  @Test
  void buffersTakeHalfOfTheMemoryThatTheMapsLeave() {
    assertEquals(0.05, AllowanceRule.of(STORED, 1_100 * MIB, AMPLE, 0).share());
    assertEquals(BufferAllowance.NONE, AllowanceRule.of(STORED, STORED, AMPLE, 0));
  }

  @Test
  void theJournalTakesAQuarterOfTheSpaceThatIsFreeWithoutIt() {
    assertEquals(100 * MIB, AllowanceRule.of(STORED, AMPLE, 400 * MIB, 0).journalBytes());
    assertEquals(100 * MIB, AllowanceRule.of(STORED, AMPLE, 300 * MIB, 100 * MIB).journalBytes());
    assertEquals(BufferAllowance.NONE, AllowanceRule.of(STORED, AMPLE, 63 * MIB, STORED));
  }

  @Test
  void littleDataIsNotWorthIt() {
    assertEquals(BufferAllowance.NONE, AllowanceRule.of(15 * MIB, AMPLE, AMPLE, 0));
  }
}
