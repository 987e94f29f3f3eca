package io.starling.node.client.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceDirectoryTest {

  private static final long SETTLED = ServiceDirectory.SETTLING.toNanos();
  private static final List<ClusterNode> NODES =
      IntStream.range(1, 4)
          .mapToObj(
              i ->
                  new ClusterNode(
                      new NodeId(i, i),
                      "host" + i,
                      new ClusterNode.Ports(6379, 7379, 8379),
                      "",
                      ClusterNode.Health.ONLINE))
          .toList();

  private final ServiceDirectory directory = new ServiceDirectory(List.of("mymaster"));

  private static List<ServiceDirectory.Candidate> without(ClusterNode absent) {
    return NODES.stream()
        .filter(node -> !node.equals(absent))
        .map(node -> new ServiceDirectory.Candidate(node, false))
        .toList();
  }

  private static List<ClusterNode> nodesOfManyNames(ServiceDirectory asked) {
    return IntStream.range(0, 300).mapToObj(i -> asked.lookUp("app" + i)).toList();
  }

  @Test
  void namesSpreadOverTheNodesWhateverADirectorySawBefore() {
    ServiceDirectory other = new ServiceDirectory(List.of());
    other.update(without(NODES.getFirst()), 0);
    nodesOfManyNames(other);
    other.update(without(null).reversed(), SETTLED);
    other.update(without(null).reversed(), 2 * SETTLED);
    directory.update(without(null), 0);

    assertEquals(nodesOfManyNames(directory), nodesOfManyNames(other));
    NODES.forEach(
        node ->
            assertEquals(100.0, Collections.frequency(nodesOfManyNames(directory), node), 30.0));
  }

  @Test
  void aNameReturnsToItsNodeOnlyWhenThatHasSettled() {
    directory.update(without(null), 0);
    ClusterNode first = directory.lookUp("mymaster");
    ServiceDirectory.Switch away = directory.update(without(first), SETTLED).getFirst();

    assertEquals(
        "mymaster " + first.host() + " 6379 " + directory.lookUp("mymaster").host() + " 6379",
        away.text());
    assertEquals(List.of(), directory.update(without(null), 2 * SETTLED));
    assertEquals(List.of(), directory.update(without(null), 3 * SETTLED - 1));
    assertEquals(
        List.of(new ServiceDirectory.Switch("mymaster", away.to(), first)),
        directory.update(without(null), 3 * SETTLED));
  }

  @Test
  void namesStayWhileTheNodesOfANewClusterSettleInTurn() {
    directory.update(without(null).subList(0, 1), 0);
    directory.update(without(null), SETTLED / 2);
    assertEquals(Set.copyOf(NODES), Set.copyOf(nodesOfManyNames(directory)));

    assertEquals(List.of(), directory.update(without(null), SETTLED));
    assertEquals(List.of(), directory.update(without(null), 2 * SETTLED));
  }

  @Test
  void aLeavingNodeIsNamedOnlyIfThereIsNoOther() {
    ServiceDirectory.Candidate leaving = new ServiceDirectory.Candidate(NODES.getFirst(), true);
    directory.update(List.of(leaving, without(null).getLast()), 0);
    assertEquals(Set.of(NODES.getLast()), Set.copyOf(nodesOfManyNames(directory)));

    directory.update(List.of(leaving), 1);
    assertEquals(NODES.getFirst(), directory.lookUp("mymaster"));

    directory.update(List.of(), 2);
    assertNull(directory.lookUp("mymaster"));
  }

  @Test
  void otherNamesNeverPushOutAConfiguredOne() {
    directory.update(without(null).subList(0, 1), 0);
    IntStream.range(0, 3_000).forEach(i -> directory.lookUp("app" + i));

    List<ServiceDirectory.Switch> switches = directory.update(without(NODES.getFirst()), 1);

    assertEquals(1 + ServiceDirectory.ASKED_NAMES_MAX, switches.size());
    assertEquals("mymaster", switches.getFirst().name());
  }
}
