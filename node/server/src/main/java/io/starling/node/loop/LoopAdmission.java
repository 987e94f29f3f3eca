package io.starling.node.loop;

import io.netty.channel.EventLoop;
import io.starling.node.forwarding.AdmissionQueue;
import io.starling.node.forwarding.RequestCost;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.replication.Replica;
import io.starling.node.replication.ReplicaLoad;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.concurrent.TimeUnit;

/** Connects the {@link AdmissionQueue} of an event loop to its shard and its request desk. */
record LoopAdmission(
    Shard shard, RequestDispatcher dispatcher, EventLoop eventLoop, Runnable nextTurn)
    implements AdmissionQueue.Loop {
  @Override
  public RequestCost costOf(SegmentRequest request) {
    Replica replica = shard.replica(request.segment());
    long stored = replica == null ? 0 : ReplicaLoad.valueBytes(replica, request);
    return replica == null || replica.configuration().featureLevel() < FeatureLevel.DATA_TYPES
        ? RequestCost.of(request, stored)
        : RequestCost.withPages(request, stored, ReplicaLoad.pagedReplyBytes(replica, request));
  }

  @Override
  public boolean isBacklogged(SegmentRequest request, RequestCost cost) {
    Replica replica = shard.replica(request.segment());
    return replica != null
        && ReplicaLoad.isBacklogged(
            replica, request, cost.isLarge() && cost.kind() != RequestCost.Kind.REPEATED_EDIT);
  }

  @Override
  public void largeRequestAnswered() {
    dispatcher.timeouts().noteBulkTraffic();
  }

  @Override
  public boolean isCrowded() {
    return dispatcher.isCrowded();
  }

  @Override
  public void serve(SegmentRequest request, ReplyReceiver receiver, Now now) {
    dispatcher.serve(request, receiver, now);
  }

  @Override
  public void serveForwarded(NodeId from, Forward forward, Now now) {
    dispatcher.serveForwarded(from, forward, now);
  }

  @Override
  public void scheduleTurn(boolean idle) {
    eventLoop.schedule(nextTurn, idle ? 1 : 0, TimeUnit.MILLISECONDS);
  }
}
