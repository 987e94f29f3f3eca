package io.starling.node.replication.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.NodeId;
import org.junit.jupiter.api.Test;

class HeartbeatDelaysTest {
  @Test
  void oneSlowPeerOfTwoDoesNotDelayTheMajority() {
    HeartbeatDelays delays = new HeartbeatDelays();
    delays.answered(new NodeId(0, 1), 400);
    delays.answered(new NodeId(0, 2), 3);
    delays.answered(new NodeId(0, 2), 1);
    assertEquals(new HeartbeatDelays.Summary(400, 3), delays.take());
    assertEquals(new HeartbeatDelays.Summary(0, 0), delays.take());
  }
}
