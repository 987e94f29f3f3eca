package io.starling.node.loop;

import io.netty.buffer.ByteBuf;
import io.starling.gossip.agreement.AgreementCodec;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.forwarding.RequestCost;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.ReadLeaseMessage;
import io.starling.node.load.HotSegments.Hot;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ReadShare;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.wire.ForwardCodec;
import io.starling.node.wire.LeaseCodec;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.ReplicaCodec;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.JournalBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All loops of a node: takes every message and every request to the loop of its segment, which is
 * {@code segment mod loopCount}.
 */
public final class NodeLoops {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLoops.class);

  private final List<NodeLoop> loops;
  private final LoopRouter router;

  public NodeLoops(List<NodeLoop> loops) {
    this.loops = List.copyOf(loops);
    this.router = new LoopRouter(this.loops);
    loops.forEach(loop -> loop.transactions().routeWith(router()));
  }

  public KnownLayout layouts() {
    return loops.getFirst().transactions().runner().services().layouts();
  }

  /** The loops, by index. */
  public List<NodeLoop> all() {
    return loops;
  }

  /** The loop that a segment belongs to. */
  public NodeLoop of(int segment) {
    return loops.get(segment % loops.size());
  }

  /** The loop of its segment adopts a configuration that came by gossip; for any thread. */
  public void learn(Configuration decided) {
    NodeLoop loop = of(decided.segment());
    loop.run(() -> loop.learn(decided));
  }

  /** Which reads of a segment of this node others may answer; null if none. Any thread. */
  public @Nullable ReadShare readShare(int segment) {
    return of(segment).readShare(segment);
  }

  /**
   * From now on linearizable reads of these segments are answered by any node that has a copy, on
   * the word of the primary, which says it for many at a time. Any thread.
   */
  public void spreadReads(Hot segments) {
    loops.forEach(loop -> loop.spreadReads(segments));
  }

  /** Takes the messages of the peers from now on. */
  public void listenTo(PeerTransport transport) {
    transport.onMessage(
        MessageKind.AGREEMENT, (kind, from, payload) -> guarded(from, payload, this::agreement));
    transport.onMessage(
        PeerKind.REPLICA, (kind, from, payload) -> guarded(from, payload, this::replica));
    transport.onMessage(
        PeerKind.LEASE, (kind, from, payload) -> guarded(from, payload, this::lease));
    transport.onMessage(
        PeerKind.FORWARD, (kind, from, payload) -> guarded(from, payload, this::forward));
    // A bundle is not bulk traffic, however long it is.
    transport.onMessage(
        PeerKind.BUNDLE, (kind, from, payload) -> dropIfMalformed(from, payload, this::bundle));
    transport.onMessage(
        MessageKind.PAUSE_WARNING,
        (kind, from, payload) -> loops.forEach(loop -> loop.run(() -> loop.warnedOfPause(from))));
    transport.addListener(
        new PeerListener() {
          @Override
          public void connected(NodeId peer, long incarnation) {}

          @Override
          public void disconnected(NodeId peer) {
            loops.forEach(loop -> loop.run(() -> loop.disconnected(peer)));
          }
        });
  }

  private interface Receiver {
    void receive(NodeId from, ByteBuf payload);
  }

  /**
   * A message that cannot be read is dropped: the peer is authentic, but perhaps of another
   * version.
   */
  private void guarded(NodeId from, ByteBuf payload, Receiver receiver) {
    if (payload.readableBytes() >= RequestCost.LARGE_BYTES) {
      loops.forEach(NodeLoop::noteBulkTraffic);
    }
    dropIfMalformed(from, payload, receiver);
  }

  private static void dropIfMalformed(NodeId from, ByteBuf payload, Receiver receiver) {
    try {
      receiver.receive(from, payload);
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
    }
  }

  private void agreement(NodeId from, ByteBuf payload) {
    AgreementMessage message = AgreementCodec.decode(payload.nioBuffer());
    NodeLoop loop = of(message.segment());
    loop.run(() -> loop.receive(from, message));
  }

  private void replica(NodeId from, ByteBuf payload) {
    ReplicaMessage message = ReplicaCodec.decode(payload.nioBuffer());
    NodeLoop loop = of(message.segment());
    loop.run(() -> loop.receive(from, message));
  }

  private void lease(NodeId from, ByteBuf payload) {
    LeaseMessage message = LeaseCodec.decode(payload.nioBuffer());
    List<NodeLoop> concerned =
        loops.size() > 1 && message instanceof ReadLeaseMessage reads
            ? reads.segments().mapToObj(this::of).distinct().toList()
            : loops;
    concerned.forEach(loop -> loop.run(() -> loop.receive(from, message)));
  }

  private void forward(NodeId from, ByteBuf payload) {
    ForwardMessage message = ForwardCodec.decode(payload.nioBuffer());
    NodeLoop loop = loops.get(loopOf(message, loops.size()));
    loop.run(() -> loop.receive(from, message));
  }

  private void bundle(NodeId from, ByteBuf payload) {
    IncomingBundle.deliver(this, from, payload);
  }

  /** A request goes to the loop of its segment, and an answer to the loop that asked. */
  static int loopOf(ForwardMessage message, int loopCount) {
    return message instanceof Forward forward
        ? forward.request().segment() % loopCount
        : (int) Long.remainderUnsigned(message.id(), loopCount);
  }

  /** Takes requests to their segments; replies come in the loop of the caller, if it is one. */
  public SegmentRouter router() {
    return router;
  }

  /** Writes the journal records of the calling loop; see {@link JournalBuffer}. */
  public void writeJournal() {
    NodeLoop loop = current();
    if (loop != null) {
      loop.writeJournal();
    }
  }

  /** Has the calling loop serve the requests that wait for more to arrive. */
  public void takeWaiting() {
    NodeLoop loop = current();
    if (loop != null) {
      loop.takeWaiting();
    }
  }

  /** Gives the calling loop the test whether requests of its connections queue. */
  public void watchQueue(LongPredicate hasQueue) {
    NodeLoop loop = current();
    if (loop != null) {
      loop.queue().watch(hasQueue);
    }
  }

  /** Whether any loop knows that requests queue at a node. Thread-safe. */
  public boolean haveClientsWaitingAt(NodeId node, long nowNanos) {
    return loops.stream().anyMatch(loop -> loop.shard().waitingClients().areAt(node, nowNanos));
  }

  /** Adds every loop's samples since the last call to some sums. */
  public void drainAcknowledgementTimes(SortedMap<NodeId, AcknowledgementTimes.Sum> sums) {
    loops.forEach(loop -> loop.shard().acknowledgements().drainInto(sums));
  }

  private @Nullable NodeLoop current() {
    return router.current();
  }

  /** Runs transactions in the caller's loop, or from another thread in the first. */
  public TransactionRunner transactions() {
    return new TransactionRunner() {
      @Override
      public void run(Transaction transaction, Listener listener) {
        drive(runner -> runner.run(transaction, listener));
      }

      @Override
      public void fenced(List<DatabaseKey> keys, Read read, Listener listener) {
        drive(runner -> runner.fenced(keys, read, listener));
      }

      @Override
      public void atOneInstant(List<byte[]> command, Listener listener) {
        drive(runner -> runner.atOneInstant(command, listener));
      }
    };
  }

  private void drive(Consumer<TransactionRunner> action) {
    NodeLoop loop = Objects.requireNonNullElse(current(), loops.getFirst());
    loop.run(() -> action.accept(loop.transactions().runner()));
  }
}
