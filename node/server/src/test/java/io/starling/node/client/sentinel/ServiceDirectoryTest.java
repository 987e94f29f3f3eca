package io.starling.node.client.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServiceDirectoryTest {

  private static final long SETTLED = ServiceDirectory.SETTLING.toNanos();
  private static final List<ClusterNode> NODES =
      IntStream.range(1, 4)
          .mapToObj(i ->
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
    other.update(without(NODES.getFirst()), NamePins.NONE, 0);
    nodesOfManyNames(other);
    other.update(without(null).reversed(), NamePins.NONE, SETTLED);
    other.update(without(null).reversed(), NamePins.NONE, 2 * SETTLED);
    directory.update(without(null), NamePins.NONE, 0);

    assertEquals(nodesOfManyNames(directory), nodesOfManyNames(other));
    NODES.forEach(node ->
        assertEquals(100.0, Collections.frequency(nodesOfManyNames(directory), node), 30.0));
  }

  @Test
  void aNameReturnsToItsNodeOnlyWhenThatHasSettled() {
    directory.update(without(null), NamePins.NONE, 0);
    ClusterNode first = directory.lookUp("mymaster");
    ServiceDirectory.Switch away =
        directory.update(without(first), NamePins.NONE, SETTLED).getFirst();

    assertEquals(
        "mymaster " + first.host() + " 6379 " + directory.lookUp("mymaster").host() + " 6379",
        away.text());
    assertEquals(List.of(), directory.update(without(null), NamePins.NONE, 2 * SETTLED));
    assertEquals(List.of(), directory.update(without(null), NamePins.NONE, 3 * SETTLED - 1));
    assertEquals(
        List.of(new ServiceDirectory.Switch("mymaster", away.to(), first)),
        directory.update(without(null), NamePins.NONE, 3 * SETTLED));
  }

  @Test
  void namesStayWhileTheNodesOfANewClusterSettleInTurn() {
    directory.update(without(null).subList(0, 1), NamePins.NONE, 0);
    directory.update(without(null), NamePins.NONE, SETTLED / 2);
    assertEquals(Set.copyOf(NODES), Set.copyOf(nodesOfManyNames(directory)));

    assertEquals(List.of(), directory.update(without(null), NamePins.NONE, SETTLED));
    assertEquals(List.of(), directory.update(without(null), NamePins.NONE, 2 * SETTLED));
  }

  @Test
  void aLeavingNodeIsNamedOnlyIfThereIsNoOther() {
    ServiceDirectory.Candidate leaving = new ServiceDirectory.Candidate(NODES.getFirst(), true);
    directory.update(List.of(leaving, without(null).getLast()), NamePins.NONE, 0);
    assertEquals(Set.of(NODES.getLast()), Set.copyOf(nodesOfManyNames(directory)));

    directory.update(List.of(leaving), NamePins.NONE, 1);
    assertEquals(NODES.getFirst(), directory.lookUp("mymaster"));

    directory.update(List.of(), NamePins.NONE, 2);
    assertNull(directory.lookUp("mymaster"));
  }

  @Test
  void otherNamesNeverPushOutAConfiguredOne() {
    directory.update(without(null).subList(0, 1), NamePins.NONE, 0);
    IntStream.range(0, 3_000).forEach(i -> directory.lookUp("app" + i));

    List<ServiceDirectory.Switch> switches =
        directory.update(without(NODES.getFirst()), NamePins.NONE, 1);

    assertEquals(1 + ServiceDirectory.ASKED_NAMES_MAX, switches.size());
    assertEquals("mymaster", switches.getFirst().name());
  }

  @Test
  void aPinnedNameMovesAndIsAnnouncedButLeavesWithItsNode() {
    SentinelEvents events = new SentinelEvents(directory);
    events.of(directory.update(without(null), NamePins.NONE, 0));
    ClusterNode first = directory.lookUp("mymaster");
    ClusterNode other = without(first).getFirst().node();
    NamePins pins = NamePins.NONE.with(List.of(new NamePins.Pin("mymaster", other.id(), 1)));

    assertEquals(
        List.of("+switch-master", "+slave"),
        channels(events.of(directory.update(without(null), pins, SETTLED))));
    assertEquals(List.of("mymaster"), directory.namesOf(other.id()));
    assertEquals(List.of(), events.of(directory.update(without(null), pins, 2 * SETTLED)));

    assertEquals(
        List.of("+sdown", "+switch-master", "+sdown"),
        channels(events.of(directory.update(without(other), pins, 3 * SETTLED))));
    assertEquals(first, directory.lookUp("mymaster"));
  }

  @Test
  void theNewestPinsAreStored() {
    NamePins pins =
        NamePins.NONE.with(
            IntStream.rangeClosed(0, NamePins.PINS_MAX)
                .mapToObj(i ->
                    new NamePins.Pin("x".repeat(250) + i, NODES.getFirst().id(), Long.MAX_VALUE))
                .toList());
    MemoryCatalog catalog = new MemoryCatalog();
    assertEquals(Reply.OK, catalog.update(current -> List.of(pins.toChange())).join());
    assertEquals(pins, NamePins.in(catalog.snapshot()));
    assertEquals(Optional.empty(), pins.of("x".repeat(250) + 0));
  }

  private static List<String> channels(List<SentinelEvents.Event> events) {
    return events.stream().map(SentinelEvents.Event::channel).toList();
  }
}
