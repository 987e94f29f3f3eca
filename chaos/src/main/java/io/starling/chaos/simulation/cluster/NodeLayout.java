package io.starling.chaos.simulation.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.LayoutNode;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;

/** A simulated process as the server's {@link PartitionService} sees it. */
record NodeLayout(
    Cluster cluster,
    NodeProcess process,
    long transferBytes,
    ObjLongConsumer<LayoutChange> onChange)
    implements LayoutNode {
  @Override
  public NodeId self() {
    return process.id();
  }

  @Override
  public KnownConfigurations configurations() {
    return process.configurations();
  }

  @Override
  public List<NodeId> liveNodes() {
    return process.control().members().stream().map(Member::nodeId).toList();
  }

  @Override
  public long wallMillis() {
    return process.now().wallMillis();
  }

  @Override
  public TransactionDriver driver() {
    return process.transactions().runner();
  }

  @Override
  public void run(Runnable task) {
    after(0, task);
  }

  @Override
  public void after(long delayNanos, Runnable task) {
    cluster.queue().after(delayNanos, () -> process.inLoop(task));
  }

  @Override
  public int loopCount() {
    return 1;
  }

  @Override
  public void inEachLoop(BiConsumer<Shard, TransactionDriver> task) {
    run(() -> task.accept(process.shard(), driver()));
  }

  @Override
  public void learn(Configuration first) {
    process.shard().learn(first, process.now());
  }

  @Override
  public void changed(LayoutChange change, long keys) {
    onChange.accept(change, keys);
  }

  @Override
  public void lostLayout(int segment) {
    cluster
        .witness()
        .trace()
        .note(cluster.queue().nowNanos(), segment, () -> "it has lost its layout");
  }
}
