package io.starling.node.disk;

import io.starling.node.disk.DataDisk.DiskContext;
import io.starling.node.quota.NodeQuota;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Data directories for tests, whose failures end the test. */
public final class TestDisk {
  private TestDisk() {}

  public static DataDisk open(DiskSettings settings, NodeId node) {
    return open(settings, node, NodeQuota.unlimited(1));
  }

  static DataDisk open(DiskSettings settings, NodeId node, NodeQuota quota) {
    DiskContext context =
        new DiskContext(
            (segment, key) -> {},
            () -> {},
            failure -> {
              throw failure;
            },
            quota);
    return DataDisk.open(settings, node, context);
  }

  /**
   * Copies the files of an open disk as a kill would leave them now. Its threads must not rename or
   * delete any meanwhile, so this ends the store thread and waits for the queued file operations.
   */
  static void copyLive(DataDisk disk, Path from, Path to) throws IOException {
    disk.storeThread().close();
    awaitFileOperations(disk);
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Path target = to.resolve(from.relativize(path));
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else {
          Files.copy(path, target);
        }
      }
    }
  }

  static void awaitFileOperations(DataDisk disk) {
    CompletableFuture.runAsync(() -> {}, disk.fileThread()::execute)
        .orTimeout(30, TimeUnit.SECONDS)
        .join();
  }
}
