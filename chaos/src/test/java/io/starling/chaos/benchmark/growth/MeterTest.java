package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.harness.workload.CallError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MeterTest {
  private final List<Meter.Slice> told = new ArrayList<>();
  private final Meter meter = new Meter(told::add);

  @Test
  void countsCallsInThePhaseInWhichTheyWereAnswered() {
    meter.recorder(false).completed(1_000_000);
    meter.enter(Phase.BEFORE);
    meter.recorder(false).completed(2_000_000);
    meter.recorder(true).completed(30_000_000);
    meter.enter(Phase.JOINING);
    meter.recorder(false).completed(4_000_000);
    meter.finish();
    assertEquals(1, meter.of(Phase.WARMING).small().count());
    assertEquals(1, meter.of(Phase.BEFORE).small().count());
    assertEquals(1, meter.of(Phase.BEFORE).large().count());
    assertEquals(2, meter.of(Phase.BEFORE).small().millis(50), 0.02);
    assertEquals(4, meter.of(Phase.JOINING).small().millis(100), 0.04);
  }

  @Test
  void aSecondHoldsWhatWasAnsweredSinceTheOneBefore() {
    meter.recorder(false).completed(1_000_000);
    meter.enter(Phase.BEFORE);
    meter.recorder(false).completed(2_000_000);
    meter.enter(Phase.JOINING);
    meter.recorder(false).completed(4_000_000);
    meter.tick();
    meter.tick();
    assertEquals(List.of(2L, 0L), told.stream().map(slice -> slice.small().calls()).toList());
    assertEquals(told, meter.slices());
  }

  @Test
  void theWarmingUpIsNoPartOfTheSeconds() {
    meter.recorder(false).completed(1_000_000);
    meter.tick();
    assertEquals(List.of(), meter.slices());
  }

  @Test
  void countsErrorsByTheirKind() {
    CallError error = new CallError("TRYAGAIN", true);
    meter.enter(Phase.BEFORE);
    meter.recorder(false).failed(error);
    meter.recorder(true).failed(error);
    meter.tick();
    assertEquals(Map.of(error, 2L), meter.of(Phase.BEFORE).errors());
    assertEquals(2, told.getFirst().errors());
  }
}
