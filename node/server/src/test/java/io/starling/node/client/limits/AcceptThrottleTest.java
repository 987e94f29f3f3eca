package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class AcceptThrottleTest {
  @Test
  void pausesWhileRejectedClientsHoldTooManySockets() {
    EmbeddedChannel listener = new EmbeddedChannel(new AcceptThrottle(() -> 3));
    for (int i = 0; i < 3 + AcceptThrottle.EXCESS_MAX; i++) {
      assertTrue(listener.config().isAutoRead());
      listener.writeInbound(new EmbeddedChannel());
    }
    assertFalse(listener.config().isAutoRead());
    listener.<EmbeddedChannel>readInbound().finish();
    assertTrue(listener.config().isAutoRead());
  }
}
