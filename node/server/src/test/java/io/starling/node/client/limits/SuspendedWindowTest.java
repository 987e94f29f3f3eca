package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SuspendedWindowTest {
  @Test
  void blockedClientsDoNotNarrowTheWindowsOfOthers() {
    RequestWindows loop = new RequestWindows();
    List<RequestWindows.Window> blocked =
        Stream.generate(() -> loop.new Window()).limit(RequestWindows.LOOP_KEYS_MIN).toList();
    blocked.forEach(window -> window.add(1, 100));
    RequestWindows.Window busy = loop.new Window();
    busy.add(16, 1_000);
    blocked.forEach(window -> window.suspend(true));
    assertFalse(busy.isFull());
    blocked.forEach(window -> window.suspend(false));
    assertTrue(busy.isFull());
  }
}
