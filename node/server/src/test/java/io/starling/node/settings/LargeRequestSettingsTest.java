package io.starling.node.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.LargeLimits;
import org.junit.jupiter.api.Test;

class LargeRequestSettingsTest {
  private static LargeRequestSettings withMemory(String text) {
    return LargeRequestSettings.parse(
        setting -> setting == Setting.LARGE_REQUEST_MEMORY ? text : setting.defaultText(),
        800L << 20);
  }

  @Test
  void defaultsToThreeEighthsOfTheHeap() {
    assertEquals(new LargeRequestSettings(LargeLimits.DEFAULT, 300L << 20), withMemory("0"));
  }

  @Test
  void refusesMoreThanHalfOfTheHeap() {
    assertEquals(400L << 20, withMemory("400mb").memoryBytes());
    InvalidSettingException refusal =
        assertThrows(InvalidSettingException.class, () -> withMemory("401mb"));
    assertEquals(Setting.LARGE_REQUEST_MEMORY, refusal.setting());
    assertEquals(
        "401mb is more than half of the heap of 800mb: give less, or raise the heap with STARLING_JAVA_OPTS=-Xmx902m",
        refusal.getMessage());
  }
}
