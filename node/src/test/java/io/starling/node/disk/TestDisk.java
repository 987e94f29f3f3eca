package io.starling.node.disk;

import io.starling.node.disk.DataDisk.DiskContext;
import io.starling.node.quota.NodeQuota;
import io.starling.storage.id.NodeId;

/** Data directories for tests, whose failures end the test. */
public final class TestDisk {
  private TestDisk() {}

  public static DataDisk open(DiskSettings settings, NodeId node) {
    DiskContext context =
        new DiskContext(
            (segment, key) -> {},
            () -> {},
            failure -> {
              throw failure;
            },
            NodeQuota.unlimited(1));
    return DataDisk.open(settings, node, context);
  }
}
