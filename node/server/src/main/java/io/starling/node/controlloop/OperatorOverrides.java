package io.starling.node.controlloop;

import io.netty.util.concurrent.EventExecutor;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.admin.AdminAction;
import io.starling.node.loop.DiskThread;
import io.starling.storage.metadata.MetadataStore;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists the drain and pause orders of an operator across restarts. */
public final class OperatorOverrides {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorOverrides.class);
  private static final String LEAVE = "leave";
  private static final String MOVES = "moves";
  private static final String PAUSED = "PAUSED";
  private static final String ALLOWED = "ALLOWED";

  private final MetadataStore metadata;
  private final DiskThread disk;
  private final EventExecutor loop;
  private final SyncBarrier barrier = new SyncBarrier();

  /**
   * @param loop that says so when something is noted
   */
  public OperatorOverrides(MetadataStore metadata, DiskThread disk, EventExecutor loop) {
    this.metadata = metadata;
    this.disk = disk;
    this.loop = loop;
  }

  /** The drain that an earlier process was in, if it is to be kept. Otherwise cancels it. */
  public NodeLifecycle leaveAtStart(boolean keepsDrain) {
    NodeLifecycle saved = leave();
    if (keepsDrain || !saved.drains()) {
      return saved;
    }
    LOG.info("Cancelling the drain from before the restart, because keep-drain is no");
    leave(NodeLifecycle.STAYS);
    return NodeLifecycle.STAYS;
  }

  /** Whether it is to be emptied; that it stays, of a node that was never told. */
  private NodeLifecycle leave() {
    String text = text(LEAVE);
    for (NodeLifecycle leave : NodeLifecycle.values()) {
      if (leave.drains() && leave.name().equals(text)) {
        return leave;
      }
    }
    return NodeLifecycle.STAYS;
  }

  /** From now on it is to be emptied, or stays. */
  public void leave(NodeLifecycle how) {
    note(LEAVE, how.name());
  }

  /** Whether it is to shed nothing of its own accord. */
  public boolean pausesMoves() {
    return text(MOVES).equals(PAUSED);
  }

  /** From now on it is to shed nothing of its own accord, or does so again. */
  public void pauseMoves(boolean pause) {
    note(MOVES, pause ? PAUSED : ALLOWED);
  }

  /** Wraps an action that changes an override, so that it succeeds only once that is on disk. */
  public AdminAction durably(AdminAction change) {
    return barrier.durably(change);
  }

  private String text(String record) {
    byte[] known = metadata.get(record);
    return known == null ? "" : new String(known, StandardCharsets.US_ASCII);
  }

  private void note(String record, String text) {
    Runnable synced = barrier.begin();
    disk.whenMetadataSynced(
        loop,
        () -> {
          long _ = metadata.put(record, text.getBytes(StandardCharsets.US_ASCII));
        },
        () -> {
          synced.run();
          LOG.info("Saved operator override {}={}", record, text);
        });
  }
}
