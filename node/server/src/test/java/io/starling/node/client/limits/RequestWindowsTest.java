package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestWindowsTest {
  private final RequestWindows windows = new RequestWindows();

  private long nowNanos;

  RequestWindowsTest() {
    answerPerInterval(10_000);
  }

  private void answerPerInterval(int keys) {
    RequestWindows.Window window = windows.new Window();
    for (int interval = 0; interval < 40; interval++) {
      window.add(keys, 1000L * keys);
      window.remove(keys, 1000L * keys);
      nowNanos += RequestWindows.TARGET_NANOS;
      window.adapt(nowNanos);
    }
  }

  @Test
  void theLimitFollowsTheThroughputDownToAFloor() {
    RequestWindows.Window window = windows.new Window();
    answerPerInterval(500);
    assertEquals(500, fill(window, 10));
    window.clear();
    answerPerInterval(1);
    assertEquals(RequestWindows.LOOP_KEYS_MIN, fill(window, 10));
  }

  private static int fill(RequestWindows.Window window, long bytes) {
    int taken = 0;
    for (; !window.isFull(); taken++) {
      window.add(1, bytes);
    }
    return taken;
  }

  @Test
  void aConnectionIsBoundedByKeysAndByBytes() {
    assertEquals(RequestWindows.CONNECTION_KEYS_MAX, fill(windows.new Window(), 10));
    assertEquals(4, fill(windows.new Window(), RequestWindows.CONNECTION_BYTES_MAX / 4));
    assertEquals(1, fill(windows.new Window(), 8 << 20));
  }

  @Test
  void busyConnectionsShareTheLoop() {
    List<RequestWindows.Window> busy =
        Stream.generate(() -> windows.new Window()).limit(63).toList();
    busy.forEach(window -> fill(window, 10));
    assertEquals(RequestWindows.LOOP_KEYS_MAX / 64, fill(windows.new Window(), 10));
    busy.forEach(RequestWindows.Window::clear);
    assertEquals(RequestWindows.CONNECTION_KEYS_MAX, fill(windows.new Window(), 10));
  }

  @Test
  void requestsThatAreOnlyUnderWayToAFarMemberAreNoQueue() {
    RequestWindows far = new RequestWindows();
    RequestWindows.Window client = far.new Window();
    client.add(150, 0);
    for (long millis = 1; millis <= 1_000; millis++) {
      client.add(5, 0);
      client.remove(5, 0);
      client.adapt(millis * 1_000_000);
    }

    assertTrue(far.areCrowded());
    far.setTransit(30_000_000);
    assertFalse(far.areCrowded());
  }

  @Test
  void aLongRoundTripDoesNotKeepTheWindowAtItsFloor() {
    long roundTrip = 80_000_000;
    RequestWindows far = new RequestWindows();
    far.setTransit(roundTrip);
    RequestWindows.Window client = far.new Window();
    int taken = 0;
    for (int round = 1; round <= 10; round++) {
      taken = fill(client, 10);
      client.remove(taken, 10L * taken);
      client.adapt(round * roundTrip);
    }
    assertEquals(RequestWindows.CONNECTION_KEYS_MAX, taken);
  }
}
