package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.server.ClusterFork.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Snapshots and clones of data directories, on real disks and ports. */
@Tag("long")
final class CopiedDirectoriesIT {
  private static final List<String> NAMES = List.of("1", "2", "3");

  @TempDir private Path data;
  private final List<RealNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(RealNode::close);
  }

  @Test
  void aCopyIsRefusedBesideItsOriginalAndRepairedInItsPlace() throws Exception {
    RealNode first = startThree("");
    set(first, "old");
    RealNode third = nodes.getLast();
    third.stop();
    copy("3", "clone");
    copy("3", "snapshot");
    third = started(third.restart());
    third.awaitReady(3);
    try (Jedis client = first.client()) {
      assertEquals(1, client.del("key"));
    }

    for (int start = 0; start < 2; start++) {
      Exception refusal =
          assertThrows(
              StartRefusedException.class, () -> first.join(data.resolve("clone"), Map.of()));
      assertTrue(refusal.getMessage().contains("is a copy"), refusal.getMessage());
      third.stop();
    }

    // At new ports, and without a seed: the others' addresses are all that it has.
    RealNode restored = started(RealNode.found(data.resolve("snapshot"), Map.of()));
    restored.awaitReady(3);
    first.stop();
    restored.await(StatusReport::ready);
    try (Jedis client = restored.client()) {
      assertNull(client.get("key"));
    }
  }

  /** The first two snapshots agree, so their nodes cannot know that the third is later. */
  @Test
  void writesAfterARestoreSurviveTheNodeWithTheLatestSnapshot() throws Exception {
    set(startThree(""), "in all snapshots");
    List.copyOf(nodes).forEach(RealNode::close);
    copy("1", "restored1");
    copy("2", "restored2");
    set(startThree(""), "in the last snapshot");
    List.copyOf(nodes).forEach(RealNode::close);

    RealNode first = started(RealNode.found(data.resolve("restored1"), Map.of()));
    RealNode second = started(first.join(data.resolve("restored2"), Map.of()));
    first.await(
        status -> status.ready() && status.segments().stream().allMatch(it -> it.epoch() > 1_000));
    assertEquals("in all snapshots", set(first, "after the restore"));
    RealNode late = started(first.join(data.resolve("3"), Map.of()));
    late.awaitReady(3);
    String lateId = late.await(status -> status.totals().unverified() == 0).nodeId();
    StatusReport seen = second.await(status -> !status.restores().isEmpty());
    assertEquals(List.of(lateId), seen.restores().getFirst().nodes());
    first.stop();
    late.await(StatusReport::ready);
    assertEquals("after the restore", set(late, "at the end"));
  }

  @Test
  void forkedCopiesAreAClusterOfTheirOwn() throws Exception {
    RealNode production = startThree("");
    set(production, "shared");
    assertThrows(
        StartRefusedException.class, () -> ClusterFork.fork(data.resolve("1"), "staging", false));
    List.copyOf(nodes).forEach(RealNode::close);
    for (String name : NAMES) {
      copy(name, "staging" + name);
      assertInstanceOf(
          Result.Forked.class, ClusterFork.fork(data.resolve("staging" + name), "staging", false));
      assertInstanceOf(
          Result.Unchanged.class,
          ClusterFork.fork(data.resolve("staging" + name), "staging", false));
    }

    // All at new ports.
    production = startThree("");
    RealNode staging = startThree("staging");
    assertNotEquals(production.awaitReady(3).clusterId(), staging.awaitReady(3).clusterId());
    assertEquals("shared", set(staging, "changed"));
    assertEquals("shared", set(production, "other"));
  }

  private RealNode startThree(String prefix) throws Exception {
    RealNode first = started(RealNode.found(data.resolve(prefix + NAMES.getFirst()), Map.of()));
    List<RealNode> all = new ArrayList<>(List.of(first));
    for (String name : NAMES.subList(1, 3)) {
      all.add(started(first.join(data.resolve(prefix + name), Map.of())));
    }
    for (RealNode node : all) {
      node.awaitReady(3);
    }
    return first;
  }

  private RealNode started(RealNode node) {
    nodes.add(node);
    return node;
  }

  private static String set(RealNode node, String value) {
    try (Jedis client = node.client()) {
      return client.setGet("key", value);
    }
  }

  private void copy(String from, String to) throws IOException {
    Path source = data.resolve(from);
    try (Stream<Path> paths = Files.walk(source)) {
      for (Path path : paths.toList()) {
        Files.copy(path, data.resolve(to).resolve(source.relativize(path)));
      }
    }
  }
}
