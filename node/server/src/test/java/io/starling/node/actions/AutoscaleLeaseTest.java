package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminAction;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AutoscaleLeaseTest {
  private long nanos = -5;
  private final AutoscaleLease lease = new AutoscaleLease(() -> nanos);

  private boolean grants(String holder, String seconds) {
    return lease.perform(Map.of("holder", holder, "seconds", seconds))
        instanceof AdminAction.Outcome.Done;
  }

  @Test
  void hasOneHolderUntilItExpiresOrIsReleased() {
    assertTrue(grants("a", "1"));
    assertFalse(grants("b", "0"));
    nanos += 999_999_999;
    assertFalse(grants("b", "1"));
    nanos++;
    assertTrue(grants("b", "1"));
    assertTrue(grants("b", "0"));
    assertTrue(grants("a", "1"));
  }

  @Test
  void refusesMalformedRequests() {
    assertFalse(grants("", "1"));
    assertFalse(grants("a", "-1"));
  }
}
