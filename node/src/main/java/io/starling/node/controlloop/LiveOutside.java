package io.starling.node.controlloop;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.migration.AdmissionState;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.load.NodeLoad;
import io.starling.node.quota.MemoryLimit;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What the moves of a real node are decided from. */
public record LiveOutside(
    Membership membership,
    ClusterGossip gossip,
    LoadMonitor measured,
    Predicate<NodeId> leaving,
    Supplier<AdmissionState> own,
    Supplier<MemoryLimit> memory,
    PlacementReconciler reconciler)
    implements MoveControl.Outside {
  @Override
  public List<Member> members() {
    return membership.members();
  }

  @Override
  public List<NodeStatus> statuses() {
    return gossip.statuses();
  }

  @Override
  public NodeLoad load() {
    return measured.load();
  }

  @Override
  public boolean isLeaving(NodeId node) {
    return leaving.test(node);
  }

  @Override
  public AdmissionState standing() {
    return own.get();
  }

  @Override
  public MemoryLimit limit() {
    return memory.get();
  }

  @Override
  public void happened(MoveEvent event) {
    reconciler.happened(event, System.nanoTime());
  }
}
