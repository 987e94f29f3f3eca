package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.limits.TransferQuota.Permit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransferQuotaTest {
  private boolean hasMemory = true;
  private final TransferQuota quota = new TransferQuota(100, () -> hasMemory);
  private final List<String> granted = new ArrayList<>();

  private Permit request(String name, long bytes) {
    return quota.request(bytes, () -> granted.add(name));
  }

  private void leaveRoomForOne() {
    IntStream.range(0, 3).forEach(other -> quota.request(500, () -> {}).awaitServer());
  }

  @Test
  void grantsInOrderAsRoomIsReleased() {
    leaveRoomForOne();
    Permit first = request("first", 500);
    request("closed", 100).release();
    request("second", 100);
    request("third", 1);
    assertEquals(List.of("first"), granted);
    first.release();
    first.release();
    assertEquals(List.of("first", "second"), granted);
  }

  @Test
  void aSlowClientBlocksOthersForThreeTicksAtMost() {
    leaveRoomForOne();
    request("slow", 100);
    Permit next = request("next", 1);
    quota.tick();
    quota.tick();
    assertFalse(next.isGranted());
    quota.tick();
    assertTrue(next.isGranted());
  }

  @Test
  void grantsNothingWithoutMemory() {
    hasMemory = false;
    Permit permit = request("any", 1);
    assertFalse(permit.isGranted());
    hasMemory = true;
    quota.tick();
    assertTrue(permit.isGranted());
  }

  @Test
  void keepsHalfForThoseWhoWait() {
    assertNotNull(quota.tryAcquire(25));
    assertNotNull(quota.tryAcquire(25));
    assertNull(quota.tryAcquire(1));
    assertTrue(request("next", 1).isGranted());
  }

  @Test
  void aPermitOutlastsASlowCluster() {
    leaveRoomForOne();
    request("sent", 100).awaitServer();
    Permit next = request("next", 1);
    IntStream.range(0, 10).forEach(second -> quota.tick());
    assertFalse(next.isGranted());
  }
}
