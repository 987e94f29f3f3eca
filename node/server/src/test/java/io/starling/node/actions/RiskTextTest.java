package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Strategy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RiskTextTest {
  @Test
  void marksTheHorizonsThatExceedTheConfidence() {
    String text =
        RiskText.of(
            List.of(
                new OverloadRisk(Duration.ZERO, Resource.CPU, 0.5, 0.02, 0.75, 0.04),
                new OverloadRisk(Duration.ofMinutes(15), Resource.NETWORK, 0.7, 0.03, 0.75, 0.06)),
            Policy.of(Strategy.BALANCED).withConfidence(0.95));
    List<String> lines = text.lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
    assertTrue(lines.contains("now cpu 50.0 2.0 4.0"), text);
    assertTrue(lines.contains("15 min network 70.0 3.0 6.0 at risk"), text);
    assertTrue(text.contains("above a probability of 5.0%"), text);
  }
}
