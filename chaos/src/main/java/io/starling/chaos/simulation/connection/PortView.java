package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.routing.ReadShare;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a process knows of its cluster, as far as the plain port needs it. */
record PortView(NodeProcess process) implements ClusterView {
  @Override
  public NodeId self() {
    return process.id();
  }

  @Override
  public KnownLayout layouts() {
    return process.services().layouts();
  }

  @Override
  public List<ClusterNode> nodes() {
    return List.of();
  }

  @Override
  public SegmentPlacement placement(int segment) {
    Configuration known = process.configurations().of(segment);
    return known == null
        ? new SegmentPlacement(1, self(), List.of(self()))
        : new SegmentPlacement(known.epoch(), known.primary(), known.members());
  }

  @Override
  public boolean isSettled(int segment) {
    return process.configurations().isSettled(segment);
  }

  @Override
  public @Nullable ReadShare readShare(int segment) {
    return null;
  }
}
