package io.starling.node.disk;

import io.starling.node.loop.DiskThread;
import io.starling.node.quota.NodeQuota;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.Ballast;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.metadata.FileMetadataStore;
import io.starling.storage.segment.StoreFullException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the disk thread does: it syncs, watches the free space, and drives the checkpoints. */
final class DiskUpkeep implements DiskThread.Disk {
  private static final Logger LOG = LoggerFactory.getLogger(DiskUpkeep.class);

  /** What is kept in the data directory. */
  record Files(
      FileJournal journal, FileMetadataStore metadata, StoreCatalogue stores, Ballast ballast) {}

  private final DiskSettings settings;
  private final DiskSpace space;
  private final Files files;
  private final WriteBuffers buffers;
  private final Checkpoints checkpoints;
  private final NodeQuota quota;
  private boolean wasShort;

  DiskUpkeep(
      DiskSettings settings,
      Files files,
      WriteBuffers buffers,
      Checkpoints checkpoints,
      NodeQuota quota) {
    this.settings = settings;
    this.space = DiskSpace.of(settings.directory(), settings.reserveBytes());
    this.files = files;
    this.buffers = buffers;
    this.checkpoints = checkpoints;
    this.quota = quota;
  }

  @Override
  public void syncLog() {
    files.stores().syncNames();
    long _ = files.journal().sync();
  }

  @Override
  public void syncMetadata() {
    try {
      long _ = files.metadata().sync();
    } catch (StoreFullException full) {
      boolean _ = files.ballast().makeRoomFor(0);
      throw full;
    }
  }

  @Override
  public void housekeeping() {
    buffers.measureSpace();
    buffers.updateAllowance(quota.usedBytes());
    files.ballast().refill(settings.reserveBytes());
    boolean isShort = !space.hasRoomFor(0) || buffers.lacksSpace();
    quota.diskShort(isShort);
    if (isShort && !wasShort) {
      LOG.warn("Free disk space is down to the reserve; rejecting writes until space is freed");
    } else if (!isShort && wasShort) {
      LOG.info("Disk space is available again; accepting writes");
    }
    wasShort = isShort;
    // The journal is cut before it lacks room for its next file: deletes need one, too.
    long fileLength = settings.journal().fileLength();
    long lengthMax = space.hasRoomFor(2 * fileLength) ? Long.MAX_VALUE : fileLength;
    checkpoints.goOn(lengthMax, this::syncMetadata);
  }
}
