package io.starling.node.control;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.load.HotSegments.Hot;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedSet;

/** The base of fake nodes under a controller: it has room and no failures, and ignores effects. */
public abstract class HealthyNode implements ControllerInput, ControllerOutput {
  @Override
  public boolean isStopping(NodeId id) {
    return false;
  }

  @Override
  public MemoryLimit memoryLimit() {
    return MemoryLimit.NONE;
  }

  @Override
  public long freeDiskBytes() {
    return 1 << 30;
  }

  @Override
  public long reservedBytes() {
    return 0;
  }

  @Override
  public List<NodeHealth> sampleHealth(LoadMonitor load, Now now) {
    return List.of(NodeHealth.UNKNOWN);
  }

  @Override
  public PastFailures pastFailures(Now now) {
    return PastFailures.NONE;
  }

  @Override
  public void publish(NodeReport report, Now now) {}

  @Override
  public void send(NodeId to, MigrationMessage message) {}

  @Override
  public void admit(SortedSet<Integer> segments) {}

  @Override
  public void spreadReads(Hot segments) {}

  @Override
  public void migrationEvent(MoveEvent event) {}

  @Override
  public void degraded(boolean degraded, String reason) {}

  @Override
  public void save(FailureModel model) {}
}
