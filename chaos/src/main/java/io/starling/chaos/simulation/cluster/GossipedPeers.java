package io.starling.chaos.simulation.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.chaos.simulation.membership.NodeLoop;
import io.starling.chaos.simulation.membership.SimulatedMembership;
import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerConnections;
import io.starling.gossip.transport.PeerMessageHandler;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Who is there as ScaleCube has it. A connection comes about at once, whoever is at its other end;
 * what is sent over it may be lost.
 */
final class GossipedPeers implements PeerView, PeerConnections {
  private static final int PORT = 1;

  private final Machine machine;
  private final Post post;
  private final SimulatedMembership membership;
  private @Nullable PeerMessageHandler handler;
  private int kindHandled;

  /**
   * @param loop runs something as a step of the process
   */
  GossipedPeers(
      Machine machine,
      SimulationContext context,
      long incarnation,
      Consumer<Runnable> loop,
      RandomGenerator random) {
    this.machine = machine;
    this.post = context.post();
    String zone = post.zoneOf(machine.id());
    this.membership =
        new SimulatedMembership(
            this,
            new Member(machine.id(), incarnation, address(), 1, 1, 1, zone),
            IntStream.range(0, context.character().machines())
                .filter(other -> other != machine.index())
                .mapToObj(GossipedPeers::addressOf)
                .toList(),
            new NodeLoop() {
              @Override
              public long nowNanos() {
                return context.queue().nowNanos();
              }

              @Override
              public void after(long delayNanos, Runnable task) {
                context.queue().after(delayNanos, () -> loop.accept(task));
              }
            },
            random);
  }

  private static PeerAddress addressOf(int machine) {
    return new PeerAddress("n" + machine, PORT);
  }

  @Override
  public void start() {
    membership.start();
  }

  @Override
  public void receive(NodeId from, PeerMessage.Membership message) {
    PeerMessageHandler receiver = handler;
    if (receiver != null) {
      membership.receive(
          () -> receiver.onMessage(kindHandled, from, Unpooled.wrappedBuffer(message.payload())));
    }
  }

  @Override
  public List<Member> members(long nowNanos) {
    return membership.members();
  }

  @Override
  public PeerAddress address() {
    return addressOf(machine.index());
  }

  @Override
  public CompletionStage<NodeId> connect(PeerAddress address) {
    return post.addresses().stream()
        .filter(node -> addressOf(post.indexOf(node)).equals(address))
        .findFirst()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException("no node at " + address)));
  }

  @Override
  public boolean send(NodeId to, int kind, ByteBuf payload) {
    byte[] bytes = ByteBufUtil.getBytes(payload);
    payload.release();
    post.send(machine, to, new PeerMessage.Membership(bytes));
    return true;
  }

  @Override
  public void onMessage(int kind, PeerMessageHandler receiver) {
    kindHandled = kind;
    handler = receiver;
  }

  /** The post knows everybody. */
  @Override
  public void locate(NodeId node, PeerAddress address) {}

  @Override
  public void forget(NodeId node, long incarnation) {}
}
