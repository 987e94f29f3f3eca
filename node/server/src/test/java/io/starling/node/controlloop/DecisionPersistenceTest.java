package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.balance.DecisionLog;
import io.starling.node.disk.DataDisk;
import io.starling.node.disk.DiskSettings;
import io.starling.node.disk.TestDisk;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DecisionPersistenceTest {
  @TempDir private Path directory;

  @Test
  void aFileThatCannotBeReadIsAnErrorOfTheDisk() throws IOException, InterruptedException {
    DataDisk disk = TestDisk.open(DiskSettings.of(directory, true, 0), new NodeId(4, 4));
    long before = disk.errors().read();
    Files.createDirectory(disk.decisionsPath()); // Nobody can read that as a file.
    new DecisionPersistence(new DecisionLog(), disk).begin();
    CountDownLatch read = new CountDownLatch(1);
    disk.fileThread().execute(read::countDown);
    assertTrue(read.await(10, TimeUnit.SECONDS));
    assertEquals(before + 1, disk.errors().read());
    disk.close();
  }
}
