package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.faults.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TimeoutsTest {
  private static final int READY = 60_000;

  private final Timeouts three = new Timeouts(3, Duration.ofMillis(600), Duration.ofMillis(400));

  @Test
  void endsSomeTimeAfterTheFaultWhileOthersCanServe() {
    assertTrue(check(three, "kill", 23_000).held());
    Check late = check(three, "kill", 23_001);
    assertFalse(late.held());
    assertEquals("writing/kill: 23.0 s (limit 23.0 s)", late.found());
  }

  /** However long it is gone: each segment has most of its copies elsewhere. */
  @Test
  void endsWithTheFailOverIfAZoneIsLost() {
    Timeouts six = new Timeouts(6, three.lease(), three.timeout());
    assertTrue(check(six, "zone-loss", 20_000).held());
    assertFalse(check(six, "zone-loss", 20_001).held());
  }

  @Test
  void lastsUntilAllAreReadyWhereNobodyElseCan() {
    for (String word : List.of("kill-all", "failing-over/kill", "kill+starve")) {
      assertTrue(check(three, word, READY + 20_000).held(), word);
      assertFalse(check(three, word, READY + 20_001).held(), word);
    }
    Timeouts one = new Timeouts(1, three.lease(), three.timeout());
    assertTrue(check(one, "kill", READY + 20_000).held());
  }

  private static Check check(Timeouts timeouts, String word, long millis) {
    Scenario scenario = Scenario.ofWord(word).getFirst();
    Outage outage = new Outage(scenario.word(), 1, 85, 1, 10, millis, READY);
    return timeouts.check(List.of(scenario), List.of(outage));
  }
}
