package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class WantedScenariosTest {
  @Test
  void getAsManyNodesAsTheyTake() {
    ClusterOptions cluster = cluster();
    assertEquals(2, wanted("kill", "zone-loss").of(cluster).size());
    assertEquals(6, cluster.nodes());
  }

  @Test
  void getNoMoreThanSomebodyHasSaid() {
    List<String> obstacles = new ArrayList<>();
    List<Scenario> possible =
        wanted("kill", "zone-loss").possible(new ServerOption(), cluster("--nodes=4"), obstacles);
    assertEquals(Scenario.ofWord("kill"), possible);
    assertEquals(List.of("writing/zone-loss cannot run: needs 6 nodes"), obstacles);
  }

  /** Who asks for everything does not ask for a larger cluster. */
  @Test
  void areEverythingThatSoManyNodesCanDo() {
    ClusterOptions cluster = cluster();
    assertEquals(Fault.values().length - 1, wanted("writing/all").of(cluster).size());
    assertEquals(3, cluster.nodes());
    assertEquals(Fault.values().length, wanted("writing/all").of(cluster("--nodes=6")).size());
  }

  private static ClusterOptions cluster(String... options) {
    return CommandLine.populateCommand(new ClusterOptions(), options);
  }

  private static WantedScenarios wanted(String... words) {
    return CommandLine.populateCommand(new WantedScenarios(), words);
  }
}
