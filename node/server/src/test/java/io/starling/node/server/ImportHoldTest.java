package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.client.server.Parameter;
import io.starling.node.command.reply.Reply;
import io.starling.node.loop.NodeClock;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.storage.eviction.EvictionPolicy;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ImportHoldTest {
  private final MemoryCatalog catalog = new MemoryCatalog();
  private final NodeClock clock = NodeClock.system();
  private final NodeQuota quota = new NodeQuota(1, new MemoryLimit(1, EvictionPolicy.VOLATILE_TTL));
  private long nowMillis;
  private final ImportHold hold =
      new ImportHold(catalog, clock, quota, () -> Instant.ofEpochMilli(nowMillis));

  private boolean accepts(String request) {
    return ((Parameter.Plan.Replicated) hold.plan(request)).make().get().join().equals(Reply.OK);
  }

  private void assertHeldAfter(long millis, boolean held) {
    nowMillis += millis;
    hold.changed(catalog.snapshot());
    assertEquals(held, clock.now().wallMillis() == 7);
    assertEquals(held, quota.ofLoop(0).policy() == EvictionPolicy.NOEVICTION);
  }

  @Test
  void endsWithoutRenewalAndIsNotRenewedAfterThat() {
    assertTrue(accepts("begin a 7"));
    assertHeldAfter(ImportHold.LEASE_MILLIS - 1, true);
    assertTrue(accepts("renew a 7"));
    assertHeldAfter(ImportHold.LEASE_MILLIS - 1, true);
    assertHeldAfter(1, false);
    assertFalse(accepts("renew a 7"));
  }

  @Test
  void hasOneOwner() {
    assertTrue(accepts("begin a 7"));
    assertFalse(accepts("begin b 7"));
    assertTrue(accepts("end b 7"));
    assertHeldAfter(0, true);
    assertTrue(accepts("end a 7"));
    assertHeldAfter(0, false);
  }
}
