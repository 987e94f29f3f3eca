package io.starling.node.disk;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreFullException;

/** Stands for the file of a new copy for which the disk had no room. */
record NoStore(StoreFullException reason) implements PreparedLoad {
  @Override
  public SegmentCopy begin() {
    throw reason;
  }

  @Override
  public SegmentStore store() {
    throw reason;
  }

  @Override
  public SegmentCopy adopt(DetachedCopy filled) {
    throw reason;
  }

  @Override
  public void discard() {}
}
