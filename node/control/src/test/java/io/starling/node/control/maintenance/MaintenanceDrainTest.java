package io.starling.node.control.maintenance;

import static io.starling.gossip.status.NodeLifecycle.DRAINS;
import static io.starling.gossip.status.NodeLifecycle.STAYS;
import static io.starling.gossip.status.NodeLifecycle.STOPS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.maintenance.MaintenanceDrain.Copies;
import io.starling.node.events.MaintenanceWindow;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MaintenanceDrainTest {
  private static final long START = 1_800_000_000_000L;
  private static final MaintenanceWindow WINDOW =
      new MaintenanceWindow("x", new NodeId(0, 1), START, START + 1000);
  private static final Copies FULL = new Copies(100, 1_000_000_000, true, 0);
  private static final Copies EMPTY = new Copies(0, 0, true, 0);

  private MaintenanceDrain drain = limitedTo(50e6);

  private static MaintenanceDrain limitedTo(double bytesPerSecond) {
    return new MaintenanceDrain(bytesPerSecond, Duration.ofSeconds(20));
  }

  private NodeLifecycle at(long seconds, Copies copies) {
    drain.step(
        WINDOW,
        copies,
        new MaintenanceView(new TreeMap<>(), new TreeMap<>(), List.of(), START + 1000 * seconds),
        seconds * 1_000_000_000);
    return drain.lifecycle();
  }

  @Test
  void startsAtTheLeadTimeAndContinuesAsTheNodeEmpties() {
    assertEquals(STAYS, at(-1181, FULL));
    assertEquals(DRAINS, at(-1180, FULL));
    assertEquals(DRAINS, at(-1000, EMPTY));
  }

  @Test
  void theLeadFollowsTheMeasuredRateUpToTheBandwidthLimit() {
    Copies measured = new Copies(100, FULL.bytes(), true, 10e6);
    assertEquals(380, drain.lead(measured).toSeconds());
    assertEquals(2180, limitedTo(1e6).lead(measured).toSeconds());
  }

  @Test
  void withoutRoomOnlyRolesLeaveUntilThereIsRoom() {
    Copies tooLarge = new Copies(100, FULL.bytes(), false, 0);
    assertEquals(STAYS, at(-61, tooLarge));
    assertEquals(STOPS, at(-60, tooLarge));
    assertEquals(DRAINS, at(-59, FULL));
  }

  @Test
  void aRestartKeepsTheDrainAndItsMeasuredRate() {
    LearnedValues before = new LearnedValues();
    drain.register(before);
    at(-1100, FULL);
    at(-1000, EMPTY);
    drain = limitedTo(50e6);
    LearnedValues after = new LearnedValues();
    drain.register(after);
    after.restore(before.snapshot());
    assertEquals(DRAINS, at(-900, EMPTY));
    assertEquals(380, drain.lead(FULL).toSeconds());
  }
}
