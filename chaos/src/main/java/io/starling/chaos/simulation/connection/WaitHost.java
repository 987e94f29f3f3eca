package io.starling.chaos.simulation.connection;

import io.starling.node.command.ClientContext;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The event loop of a process' blocking commands.
 *
 * @param ids numbers that are unique in the run
 */
record WaitHost(PortNode node, LongSupplier ids) implements LocalWaits.Host {

  @Override
  public long nanos() {
    return node.nanoTime();
  }

  @Override
  public int featureLevel() {
    return node.cluster().level().current();
  }

  @Override
  public int segmentOfKey(byte[] key) {
    return node.layouts().get().segmentOfKey(key);
  }

  @Override
  public void refreshLayout(int segment, Consumer<Reply> reply) {
    node.router().refreshLayout(segment, node.layouts(), reply);
  }

  @Override
  public WaiterId nextWaiter() {
    return new WaiterId(node.process().id(), ids.getAsLong());
  }

  @Override
  public void submit(int segment, int database, List<byte[]> arguments, Consumer<Reply> reply) {
    SegmentRequest request =
        new SegmentRequest(segment, arguments, Levels.DEFAULT.with(Levels.FollowerRead.OVER))
            .in(ClientContext.DEFAULT.withDatabase(database));
    node.router().submit(request, reply::accept);
  }

  @Override
  public void scheduleTick() {
    node.after(LocalWaits.TICK.toNanos(), node.process().services().waiters()::tick);
  }
}
