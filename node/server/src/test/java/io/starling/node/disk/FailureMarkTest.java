package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.storage.id.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailureMarkTest {
  private final NodeId node = new NodeId(System.nanoTime(), 1);

  @TempDir private Path place;

  @Test
  void isSeenByTheNextStartUntilItIsRemoved() {
    new FailureMark(place, node).leave();
    assertTrue(new FailureMark(place, node).isThere());
    new FailureMark(place, node).remove();
    assertFalse(new FailureMark(place, node).isThere());
  }

  @Test
  void outlivesADiskThatTakesNone() {
    assumeTrue(Files.isWritable(Path.of("/dev/shm")));
    new FailureMark(place.resolve("failed"), node).leave();
    assertTrue(new FailureMark(place.resolve("repaired"), node).isThere());
    assertFalse(new FailureMark(place, new NodeId(0, 0)).isThere());
    new FailureMark(place, node).remove();
  }

  @Test
  void aFailedStartIsNoDiskErrorAndHidesNone() {
    FailureMark mark = new FailureMark(place, node);
    mark.leaveForFailedStart();
    assertTrue(mark.isThere());
    assertFalse(mark.isDiskError());
    mark.leave();
    mark.leaveForFailedStart();
    assertTrue(mark.isDiskError());
    mark.remove();
  }
}
