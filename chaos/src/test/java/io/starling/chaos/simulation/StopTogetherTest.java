package io.starling.chaos.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.node.control.placement.StopQuorum;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Nodes are told to stop at once, under load, and each exits as soon as it sees no reason to wait.
 */
class StopTogetherTest {

  @Test
  void fiveNodesShrinkToThree() {
    LongStream.rangeClosed(1, 6).forEach(seed -> play(seed, 2));
  }

  @Test
  void twoNodesKeepEveryMajorityWhenThreeStop() {
    LongStream.rangeClosed(1, 6).forEach(seed -> play(seed, 3));
  }

  private static void play(long seed, int count) {
    Stage stage = new Stage(seed, drawn -> Stage.isPlain(drawn, 3, 5), Sabotage.NONE);
    stage.open();
    stage.await("sound", stage::isSound);
    List<Machine> stopping =
        Stream.concat(Stream.of(stage.primary(0)), stage.backups(0).stream()).limit(count).toList();
    List<NodeId> staying =
        stage.cluster().machines().stream()
            .filter(each -> !stopping.contains(each))
            .map(Machine::id)
            .toList();
    List<Machine> running = new ArrayList<>(stopping);
    stopping.forEach(Machine::announceStop);
    while (!running.isEmpty()) {
      stage.await("a node that may exit", () -> mayExit(stage, staying, running) != null);
      Machine done = mayExit(stage, staying, running);
      done.crash();
      running.remove(done);
    }

    members(stage)
        .forEach((segment, members) ->
            assertTrue(
                members.stream().filter(staying::contains).count() >= 2,
                "seed " + seed + ", segment " + segment));
    stage.use(50);
    stopping.forEach(Machine::start);
    stage.settle();
    stage.judge();
  }

  private static Machine mayExit(Stage stage, List<NodeId> staying, List<Machine> running) {
    StopQuorum quorum =
        new StopQuorum(staying, staying, running.stream().map(Machine::id).toList());
    SortedMap<Integer, List<NodeId>> members = members(stage);
    return running.stream()
        .filter(each -> quorum.waitingAt(each.id(), members) == 0)
        .findFirst()
        .orElse(null);
  }

  private static SortedMap<Integer, List<NodeId>> members(Stage stage) {
    SortedMap<Integer, List<NodeId>> members = new TreeMap<>();
    for (int segment = 0;
        segment < stage.cluster().character().layout().segmentCount();
        segment++) {
      members.put(segment, stage.latest(segment).members());
    }
    return members;
  }
}
