package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HotKeysActionTest {
  private static String shown(String key) {
    return HotKeysAction.text(key.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void showsTextAsItIs() {
    assertEquals("user:7 größer", shown("user:7 größer"));
  }

  @Test
  void showsWhatATerminalWouldObeyByteByByte() {
    assertEquals("a\\x1b[2J", shown("a\u001b[2J"));
    assertEquals("\\x00\\xffz", HotKeysAction.text(new byte[] {0, (byte) 0xff, 'z'}));
  }

  @Test
  void cutsWhatIsLong() {
    assertEquals("k".repeat(200) + "...", shown("k".repeat(300)));
  }
}
