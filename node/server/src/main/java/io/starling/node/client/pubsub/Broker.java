package io.starling.node.client.pubsub;

import io.starling.node.client.io.TaskLoop;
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
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives the node's {@link PubSub}. Any thread: one lock orders publications and subscriptions.
 * Under it, messages and answers are only queued for their event loops.
 */
public final class Broker implements EffectPublisher {

  /** Between turns of a long delivery. The lock is not fair, and other loops wait for it. */
  private static final Duration PAUSE = Duration.ofMillis(1);

  private final NodeLevel level;
  private final TaskLoop loop;
  private final PubSub core;
  private volatile KeyspaceEvents events = KeyspaceEvents.NONE;
  private boolean flushScheduled;
  private boolean tickScheduled;

  /**
   * @param sender is called under the lock, and may lose a message
   * @param loop sends the batches and runs the timer
   */
  public Broker(
      BiConsumer<NodeId, PubSubMessage> sender, long incarnation, NodeLevel level, TaskLoop loop) {
    this.level = level;
    this.loop = loop;
    this.core = new PubSub(incarnation, sender, loop.nanoTime());
  }

  /**
   * One without peers or timer, whose subscribers get only what is {@linkplain #announce
   * announced}.
   */
  public static Broker local(NodeLevel level, TaskLoop loop) {
    return new Broker((to, message) -> {}, 0, level, loop);
  }

  /** Starts the timer, which ends with the loop. */
  public void start(Supplier<List<NodeId>> peers) {
    loop.execute(() -> tickRegularly(peers));
    level.watch(() -> {
      if (!loop.isStopping()) {
        loop.execute(() -> tick(peers.get()));
      }
    });
  }

  private void tickRegularly(Supplier<List<NodeId>> peers) {
    loop.schedule(() -> tickRegularly(peers), PubSub.IDLE_TICK.toNanos());
    tick(peers.get());
  }

  private void tick(List<NodeId> peers) {
    step(now -> core.tick(peers, now));
  }

  public void connected(NodeId peer) {
    step(now -> core.connected(peer, now));
  }

  public void disconnected(NodeId peer) {
    step(now -> core.disconnected(peer));
  }

  public void receive(NodeId from, PubSubMessage message) {
    step(now -> core.receive(from, message, now));
  }

  /** Gives the core an input and the time. Below feature level 2 the protocol does not run. */
  private synchronized void step(LongConsumer input) {
    if (!level.hasDataTypes()) {
      return;
    }
    input.accept(loop.nanoTime());
    if (!flushScheduled && !loop.isStopping()) {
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
    core.flush(loop.nanoTime());
    if (!tickScheduled && !core.isIdle() && !loop.isStopping()) {
      tickScheduled = true;
      loop.schedule(this::tickWhileBusy, PubSub.TICK.toNanos());
    }
    if (core.hasUndelivered() && !loop.isStopping()) {
      flushScheduled = true;
      loop.schedule(this::flush, PAUSE.toNanos());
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
    step(now -> {
      publications.forEach(each -> core.publish(each, receivers -> {}, now));
      core.publish(last, receivers -> afterLast.run(), now);
    });
  }
}
