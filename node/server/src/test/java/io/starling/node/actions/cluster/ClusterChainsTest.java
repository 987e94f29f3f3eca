package io.starling.node.actions.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.ChainsReport;
import io.starling.node.admin.ChainsReport.CommandChain;
import io.starling.node.admin.ChainsReport.SegmentChain;
import io.starling.node.chains.ChainSummary;
import io.starling.node.chains.Transition;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterChainsTest {
  private static ClusterChains node(double perSecond, double firstPerSecond) {
    ChainSummary loop =
        new ChainSummary(
            List.of(new Transition<>("GET a", "SET b", perSecond, firstPerSecond, 25)),
            List.of(new Transition<>(0, 1, perSecond, firstPerSecond, 25)));
    return new ClusterChains(() -> List.of(loop), new KnownConfigurations(2, () -> 0));
  }

  @Test
  void weightsTheSharesOfNodesByTheirTraffic() {
    List<ChainsReport> parts =
        Stream.of(node(100, 100), node(200, 400))
            .map(node -> Json.readUnchecked(ChainsReport.class, Json.write(node.localPart())))
            .toList();
    assertEquals(
        new ChainsReport(
            List.of(new CommandChain("GET a", "SET b", 300, 0.6, 0.1)),
            List.of(new SegmentChain(0, 1, 300, 0.6, 0.1, null, null))),
        node(1, 1).merge(parts));
  }
}
