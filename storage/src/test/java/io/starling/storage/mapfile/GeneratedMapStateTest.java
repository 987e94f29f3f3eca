package io.starling.storage.mapfile;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import net.openhft.chronicle.hash.VanillaGlobalMutableState;
import net.openhft.chronicle.values.Values;
import org.junit.jupiter.api.Test;

class GeneratedMapStateTest {

  @Test
  void chronicleFindsTheClassThatTheBuildHasGenerated() {
    Class<?> used = Values.nativeClassFor(VanillaGlobalMutableState.class);
    assertNotNull(used.getResource(used.getSimpleName() + ".class"));
  }
}
