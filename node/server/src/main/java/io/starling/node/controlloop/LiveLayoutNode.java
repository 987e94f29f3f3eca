package io.starling.node.controlloop;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.loop.NodeLoop;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's side of a {@link LayoutNode}. */
record LiveLayoutNode(NodeParts node) implements LayoutNode {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutService.class);

  /** About 700 small keys. */
  private static final long TRANSFER_BYTES = 128 << 10;

  private NodeLoop first() {
    return node.loops().all().getFirst();
  }

  @Override
  public NodeId self() {
    return node.disk().nodeId();
  }

  @Override
  public KnownConfigurations configurations() {
    return node.configurations();
  }

  @Override
  public List<NodeId> liveNodes() {
    return node.liveNodes();
  }

  @Override
  public long wallMillis() {
    return node.clock().millis();
  }

  @Override
  public long transferBytes() {
    return TRANSFER_BYTES;
  }

  @Override
  public TransactionDriver driver() {
    return first().transactions().runner();
  }

  @Override
  public void run(Runnable task) {
    first().run(task);
  }

  @Override
  public void after(long delayNanos, Runnable task) {
    var _ = first().eventLoop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public int loopCount() {
    return node.loops().all().size();
  }

  @Override
  public void inEachLoop(BiConsumer<Shard, TransactionDriver> task) {
    for (NodeLoop loop : node.loops().all()) {
      loop.run(() -> task.accept(loop.shard(), loop.transactions().runner()));
    }
  }

  @Override
  public void learn(Configuration first) {
    node.loops().learn(first);
  }

  @Override
  public void changed(LayoutChange change, long keys) {
    for (LayoutEvent event : LayoutService.eventsOf(change)) {
      LOG.info("Layout {}: {}. {}", event.getVersion(), event.getWhat(), event.getReason());
    }
  }

  @Override
  public void lostLayout(int segment) {
    LOG.warn("Segment {} has lost its layout. Removing the keys that it had given away", segment);
  }
}
