package io.starling.node.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.gossip.status.Resources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskIoCapacityTest {
  private static final Resources MACHINE = new Resources(1, 2, 3, 4, 1000);

  @Test
  void isDeclaredScaledOrTheMachines() {
    Capacity declared = Capacity.parse("disk-io=300,cpu=2,network=9");
    assertEquals(new Resources(2, 2, 3, 9, 300), declared.of(MACHINE));
    assertEquals(declared, Capacity.parse(declared.written()));
    assertEquals(500, Capacity.parse("0.5").of(MACHINE).diskIo());
    assertEquals(1000, Capacity.parse("disk=7").of(MACHINE).diskIo());
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk-io", "disk-io=", "disk-io=0", "disk-io=-1", "disk-io=fast"})
  void mustBeAPositiveSize(String text) {
    assertThrows(IllegalArgumentException.class, () -> Capacity.parse(text));
  }
}
