package io.starling.node.controlloop;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.shard.Shard;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.BiConsumer;

/** The node as {@link LayoutService} and {@link PartitionService} see it. Any thread. */
public interface LayoutNode {
  NodeId self();

  KnownConfigurations configurations();

  List<NodeId> liveNodes();

  long wallMillis();

  /** What one transfer carries, unless a single slot has more. */
  long transferBytes();

  /** That of the first event loop. Its router answers there. */
  TransactionDriver driver();

  /** Runs a task in the first event loop. */
  void run(Runnable task);

  /** The same after a delay. */
  void after(long delayNanos, Runnable task);

  int loopCount();

  /** Runs a task in each event loop. */
  void inEachLoop(BiConsumer<Shard, TransactionDriver> task);

  /** Adopts the first configuration of a new segment; in the first event loop. */
  void learn(Configuration first);

  /** A change that this node made has committed. */
  void changed(LayoutChange change, long keys);

  /** A segment that this node leads holds keys that it had given away. */
  void lostLayout(int segment);
}
