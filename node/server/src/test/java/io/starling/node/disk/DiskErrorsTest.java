package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.NodeId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskErrorsTest {
  @TempDir private Path directory;

  /** How many errors two readings in a row tell of. */
  private long grown(boolean distrust) {
    DataDisk disk = TestDisk.open(DiskSettings.of(directory, true, 0), new NodeId(3, 3));
    long first = disk.errors().read();
    long grown = disk.errors().read() - first;
    if (distrust) {
      disk.distrust();
    }
    disk.close();
    return grown;
  }

  @Test
  void theProcessAfterOneThatTheDiskHasEndedCountsThatOnce() {
    assertEquals(0, grown(/* distrust= */ true));
    assertEquals(1, grown(/* distrust= */ false));
    assertEquals(0, grown(/* distrust= */ false));
  }
}
