package io.starling.node.client.pubsub;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.Effect;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.EventClass;
import io.starling.node.level.NodeLevel;
import io.starling.node.pubsub.EffectPublisher;
import io.starling.node.pubsub.KeyspaceEvents;
import io.starling.node.pubsub.NameFilter;
import io.starling.node.pubsub.PubSub;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.node.pubsub.SubscriberCounts;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.pubsub.Subscriptions;
import io.starling.node.wire.PeerKind;
import io.starling.node.wire.PubSubCodec;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the node's {@link PubSub}. Any thread: one lock orders publications and subscriptions.
 * Under it, messages and answers are only queued for their event loops.
 */
public final class Broker implements EffectPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

  /** Between turns of a long delivery. The lock is not fair, and other loops wait for it. */
  private static final long PAUSE_MILLIS = 1;

  private final PeerTransport transport;
  private final NodeLevel level;
  private final ScheduledExecutorService loop;
  private final PubSub core;
  private volatile KeyspaceEvents events = KeyspaceEvents.NONE;
  private boolean flushScheduled;
  private boolean tickScheduled;

  /**
   * @param loop sends the batches and runs the timer
   */
  public Broker(
      PeerTransport transport, long incarnation, NodeLevel level, ScheduledExecutorService loop) {
    this.transport = transport;
    this.level = level;
    this.loop = loop;
    this.core = new PubSub(incarnation, this::send, System.nanoTime());
  }

  /** Call this before the transport starts. The timer ends with the loop. */
  public void start(NodeId self, Membership membership) {
    transport.onMessage(PeerKind.PUBSUB, (kind, from, payload) -> receive(from, payload));
    transport.addListener(
        new PeerListener() {
          @Override
          public void connected(NodeId peer, long incarnation) {
            step(now -> core.connected(peer, now));
          }

          @Override
          public void disconnected(NodeId peer) {
            step(now -> core.disconnected(peer));
          }
        });
    loop.scheduleWithFixedDelay(
        () -> tick(self, membership), 0, PubSub.IDLE_TICK.toNanos(), TimeUnit.NANOSECONDS);
    level.watch(
        () -> {
          if (!loop.isShutdown()) {
            loop.execute(() -> tick(self, membership));
          }
        });
  }

  private void tick(NodeId self, Membership membership) {
    try {
      List<NodeId> others =
          membership.members().stream().map(Member::nodeId).filter(id -> !id.equals(self)).toList();
      step(now -> core.tick(others, now));
    } catch (RuntimeException unexpected) {
      LOG.error("Unexpected exception in the pub/sub timer", unexpected);
    }
  }

  /** The protocol repairs a refused message like a lost one. */
  private void send(NodeId to, PubSubMessage message) {
    transport.send(to, PeerKind.PUBSUB, Unpooled.wrappedBuffer(PubSubCodec.encode(message)));
  }

  private void receive(NodeId from, ByteBuf payload) {
    PubSubMessage message;
    try {
      message = PubSubCodec.decode(payload.nioBuffer());
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Dropped a pub/sub message from node {}: {}", from, malformed.getMessage());
      return;
    }
    step(now -> core.receive(from, message, now));
  }

  /** Gives the core an input and the time. Below feature level 2 the protocol does not run. */
  private synchronized void step(LongConsumer input) {
    if (!level.hasDataTypes()) {
      return;
    }
    input.accept(System.nanoTime());
    if (!flushScheduled && !loop.isShutdown()) {
      flushScheduled = true;
      loop.execute(this::flush);
    }
  }

  private synchronized void tickWhileBusy() {
    tickScheduled = false;
    step(now -> core.tick(List.of(), now));
  }

  private synchronized void flush() {
    flushScheduled = false;
    core.flush(System.nanoTime());
    if (!tickScheduled && !core.isIdle() && !loop.isShutdown()) {
      tickScheduled = true;
      loop.schedule(this::tickWhileBusy, PubSub.TICK.toNanos(), TimeUnit.NANOSECONDS);
    }
    if (core.hasUndelivered() && !loop.isShutdown()) {
      flushScheduled = true;
      loop.schedule(this::flush, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Returns false, and publishes nothing, while too much is unacknowledged. */
  synchronized boolean offer(Publication publication, LongConsumer receivers) {
    if (core.isBacklogged()) {
      return false;
    }
    step(now -> core.publish(publication, receivers, now));
    return true;
  }

  /** See {@link Subscriptions#announce}. No other node gets it. */
  public synchronized void announce(Publication publication, boolean toPatterns) {
    core.subscriptions().announce(publication, toPatterns);
  }

  /** See {@link Subscriptions#reserve}. */
  public synchronized void reserve(Predicate<Publication> messages) {
    core.subscriptions().reserve(messages);
  }

  void query(NameFilter filter, Consumer<SubscriberCounts> asker) {
    step(now -> core.query(filter, asker, now));
  }

  synchronized boolean knowsPositions() {
    return core.knowsPositions();
  }

  synchronized PubSub.Totals totals() {
    return core.totals();
  }

  /** Reads or changes the subscriptions between two publications. */
  synchronized <T> T withSubscriptions(Function<Subscriptions, T> action) {
    return action.apply(core.subscriptions());
  }

  synchronized void remove(SubscriptionKind kind, List<Key> names, Subscriber subscriber) {
    names.forEach(name -> core.subscriptions().remove(kind, name, subscriber));
  }

  KeyspaceEvents events() {
    return events;
  }

  void setEvents(KeyspaceEvents changed) {
    events = changed;
  }

  @Override
  public boolean notifies(EventClass eventClass) {
    return events.includes(eventClass) && level.hasDataTypes();
  }

  @Override
  public boolean notifiesAny() {
    return !events.letters().isEmpty();
  }

  @Override
  public synchronized int localReceivers(byte[] channel, boolean sharded, LongConsumer work) {
    Subscriptions subscriptions = core.subscriptions();
    long before = subscriptions.workUnits();
    int count = subscriptions.receiverCount(channel, sharded);
    work.accept(subscriptions.workUnits() - before);
    return count;
  }

  @Override
  public void publish(List<Effect> effects, @Nullable Runnable delivered) {
    List<Publication> publications = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Publication publication) {
        publications.add(publication);
      } else if (effect instanceof Effect.KeyEvent event) {
        events.expand(event, publications::add);
      }
    }
    Runnable afterLast = delivered == null ? () -> {} : delivered;
    if (publications.isEmpty() || !level.hasDataTypes()) {
      afterLast.run();
      return;
    }
    Publication last = publications.removeLast();
    step(
        now -> {
          publications.forEach(each -> core.publish(each, receivers -> {}, now));
          core.publish(last, receivers -> afterLast.run(), now);
        });
  }
}
