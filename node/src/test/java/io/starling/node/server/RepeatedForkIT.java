package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.server.ClusterFork.Result;
import io.starling.storage.id.ClusterId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fork that runs before every start, as the chart's init container does. */
final class RepeatedForkIT {
  @TempDir private Path data;

  @Test
  void aNodeThatJoinsLaterStaysInTheFork() throws Exception {
    Path copied = data.resolve("copied");
    Path added = data.resolve("added");
    RealNode.found(copied, Map.of()).close();
    ClusterId cluster = assertInstanceOf(Result.Forked.class, fork(copied, "staging")).cluster();
    assertThrows(StartRefusedException.class, () -> ClusterFork.fork(added, "staging", false));
    assertEquals(new Result.Empty(), fork(added, "staging"));
    assertEquals(new Result.Empty(), fork(added, "staging"));
    try (RealNode first = RealNode.found(copied, Map.of());
        RealNode second = first.join(added, Map.of())) {
      second.await(report -> report.ready() && report.nodes().size() == 2);
    }

    assertEquals(new Result.Unchanged(cluster), fork(copied, "staging"));
    assertEquals(new Result.Unchanged(cluster), fork(added, "staging"));
    assertEquals(fork(copied, "test"), fork(added, "test"));
    assertEquals(fork(copied, "staging"), fork(added, "staging"));
  }

  @Test
  void aClusterThatWasFoundedOnEmptyVolumesIsNotForked() throws Exception {
    assertEquals(new Result.Empty(), fork(data, "staging"));
    RealNode.found(data, Map.of()).close();
    assertInstanceOf(Result.Unchanged.class, fork(data, "staging"));
  }

  @Test
  void onlyANewNameClearsTheMarkOfAClone() throws Exception {
    RealNode.found(data, Map.of()).close();
    assertInstanceOf(Result.Forked.class, fork(data, "staging"));
    Path mark = Files.createFile(ExclusionMarker.CLONED.path(data));
    assertInstanceOf(Result.Unchanged.class, fork(data, "staging"));
    assertTrue(Files.exists(mark));
    assertInstanceOf(Result.Forked.class, fork(data, "test"));
    assertFalse(Files.exists(mark));
  }

  private static Result fork(Path directory, String name) throws StartRefusedException {
    return ClusterFork.fork(directory, name, /* allowsEmpty= */ true);
  }
}
