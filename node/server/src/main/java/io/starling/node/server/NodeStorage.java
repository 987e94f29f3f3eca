package io.starling.node.server;

import io.starling.node.disk.DataDisk;
import io.starling.node.disk.DataDisk.DiskContext;
import io.starling.node.heap.HeapSize;
import io.starling.node.loop.TurningLoops;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.node.settings.NodeSettings;
import io.starling.storage.id.NodeId;
import java.util.random.RandomGenerator;

/**
 * The open data directory and the limits on it. It is opened before the node has a cluster.
 *
 * @param loops lets the disk reach the event loops, once they exist
 */
record NodeStorage(DataDisk disk, NodeQuota quota, TurningLoops loops) {
  /**
   * Opens and recovers the data directory.
   *
   * @throws StartRefusedException if the node was removed from its cluster, or is a copy
   */
  static NodeStorage open(NodeSettings settings, RandomGenerator random, NodeExit exit)
      throws StartRefusedException {
    NodeQuota quota =
        new NodeQuota(
            settings.process().loops(),
            new MemoryLimit(settings.memory().maxmemoryBytes(), settings.memory().policy()),
            HeapSize.ofProcess().heapBytes());
    for (ExclusionMarker marker : ExclusionMarker.values()) {
      marker.requireAbsent(settings.data().directory());
    }
    TurningLoops loops = new TurningLoops();
    DataDisk disk =
        DataDisk.open(
            WireSettings.disk(settings),
            new NodeId(random.nextLong(), random.nextLong()),
            new DiskContext(
                loops::foundDamaged,
                loops::await,
                failure -> exit.halt("disk failure", failure),
                quota));
    disk.startCounting();
    return new NodeStorage(disk, quota, loops);
  }
}
