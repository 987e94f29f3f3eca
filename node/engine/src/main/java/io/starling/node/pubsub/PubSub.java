package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import io.starling.node.pubsub.PubSubMessage.Ack;
import io.starling.node.pubsub.PubSubMessage.Answer;
import io.starling.node.pubsub.PubSubMessage.Batch;
import io.starling.node.pubsub.PubSubMessage.Query;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The pub/sub protocol of one node. The driver calls {@link #flush} soon after any other input, and
 * {@link #tick} every {@link #TICK}. Callbacks must not call back.
 */
public final class PubSub {
  public static final Duration TICK = Duration.ofMillis(100);

  public static final Duration IDLE_TICK = Duration.ofSeconds(1);

  /** Counts since the start. */
  public record Totals(long published, long timeouts, long gaps) {}

  private record OpenQuery(
      SubscriberCounts counts,
      List<NodeId> awaited,
      long atNanos,
      Consumer<SubscriberCounts> asker) {}

  private record Own(Publication publication, LongConsumer publisher) {}

  private record Received(NodeId from, Batch batch) {}

  private final long incarnation;
  private final BiConsumer<NodeId, PubSubMessage> network;
  private final Subscriptions subscriptions = new Subscriptions();
  private final Reception reception = new Reception(subscriptions);
  private final Broadcast broadcast;
  private final DeliveryQueue<Own> own;
  private final DeliveryQueue<Received> received;

  /** At most one for each client connection. */
  private final Map<Long, OpenQuery> queries = new LinkedHashMap<>();

  private long lastQuery;
  private long overflows;

  /**
   * @param network delivers in order and at most once
   */
  public PubSub(long incarnation, BiConsumer<NodeId, PubSubMessage> network, long nowNanos) {
    this(incarnation, network, nowNanos, DeliveryQueue.TURN_UNITS);
  }

  PubSub(
      long incarnation, BiConsumer<NodeId, PubSubMessage> network, long nowNanos, long turnUnits) {
    this.incarnation = incarnation;
    this.network = network;
    this.broadcast = new Broadcast(incarnation, network, nowNanos);
    this.own =
        new DeliveryQueue<>(subscriptions, turnUnits, (item, limit, now) -> deliverOwn(item, now));
    this.received =
        new DeliveryQueue<>(
            subscriptions, turnUnits, (item, limit, now) -> deliverReceived(item, limit));
  }

  public Subscriptions subscriptions() {
    return subscriptions;
  }

  public Totals totals() {
    return new Totals(broadcast.published(), broadcast.timeouts(), reception.gaps() + overflows);
  }

  /** Whether so much is unacknowledged that clients should not publish more. */
  public boolean isBacklogged() {
    return broadcast.isBacklogged() || own.bytes() > DeliveryQueue.BYTES_MAX / 4;
  }

  /** Whether deliveries wait for another {@link #flush}. */
  public boolean hasUndelivered() {
    return own.bytes() + received.bytes() > 0;
  }

  /** Publishes, and later tells the number of receivers on the responsive nodes. */
  public void publish(Publication publication, LongConsumer publisher, long nowNanos) {
    own.add(new Own(publication, publisher), List.of(publication), nowNanos);
    if (own.bytes() > DeliveryQueue.BYTES_MAX) {
      overflows++;
      subscriptions.reportLoss("messages are published faster than this node can deliver them");
      own.drainTo(item -> broadcast.publish(item.publication(), 0, item.publisher(), nowNanos));
    }
  }

  private boolean deliverOwn(Own item, long nowNanos) {
    int receivers = subscriptions.deliver(item.publication());
    broadcast.publish(item.publication(), receivers, item.publisher(), nowNanos);
    return true;
  }

  private boolean deliverReceived(Received item, long workLimit) {
    Ack ack = reception.onBatch(item.from(), item.batch(), workLimit);
    network.accept(item.from(), ack);
    return !Reception.holds(item.batch(), ack.next());
  }

  /**
   * Whether the positions of all responsive peers are known. Until then their older publications
   * would look like a gap to a subscriber. Any {@link #query} fetches the positions.
   */
  public boolean knowsPositions() {
    return reception.hasHeard(broadcast.responsivePeers());
  }

  /** Sums subscribers over the nodes that answer within the deadline. */
  public void query(NameFilter filter, Consumer<SubscriberCounts> asker, long nowNanos) {
    List<NodeId> peers = broadcast.responsivePeers();
    Query query = new Query(incarnation, ++lastQuery, filter);
    queries.put(
        query.id(),
        new OpenQuery(subscriptions.count(filter), new ArrayList<>(peers), nowNanos, asker));
    peers.forEach(peer -> network.accept(peer, query));
  }

  public void receive(NodeId from, PubSubMessage message, long nowNanos) {
    broadcast.see(from, nowNanos);
    switch (message) {
      case Batch batch -> {
        // A batch that finds no room is sent again, like a lost one.
        if (received.bytes() < DeliveryQueue.BYTES_MAX) {
          received.add(new Received(from, batch), batch.publications(), nowNanos);
        }
      }
      case Ack ack -> broadcast.onAck(from, ack, nowNanos);
      case Query query -> {
        broadcast.heartbeat(from);
        network.accept(
            from, new Answer(query.incarnation(), query.id(), subscriptions.count(query.filter())));
      }
      case Answer answer -> {
        OpenQuery open = queries.get(answer.id());
        if (answer.incarnation() == incarnation && open != null && open.awaited().remove(from)) {
          open.counts().addAll(answer.counts());
        }
      }
    }
  }

  public void connected(NodeId peer, long nowNanos) {
    broadcast.see(peer, nowNanos);
    broadcast.heartbeat(peer);
  }

  public void disconnected(NodeId peer) {
    broadcast.markSilent(peer);
    reception.disconnected(peer);
    queries.values().forEach(open -> open.awaited().remove(peer));
  }

  /**
   * @param members the other nodes of the cluster
   */
  public void tick(List<NodeId> members, long nowNanos) {
    members.forEach(member -> broadcast.see(member, nowNanos));
    broadcast.tick(nowNanos);
  }

  /**
   * Continues deliveries, sends the new publications in batches, and gives the answers that are
   * due.
   */
  public void flush(long nowNanos) {
    own.nextTurn(nowNanos);
    received.nextTurn(nowNanos);
    for (Iterator<OpenQuery> each = queries.values().iterator(); each.hasNext(); ) {
      OpenQuery open = each.next();
      if (open.awaited().isEmpty() || nowNanos - open.atNanos() >= Broadcast.DEADLINE_NANOS) {
        each.remove();
        open.awaited().forEach(broadcast::markSilent);
        open.asker().accept(open.counts());
      }
    }
    broadcast.flush(nowNanos);
  }

  /** Whether one tick in {@link #IDLE_TICK} is enough until the next input. */
  public boolean isIdle() {
    return queries.isEmpty() && !hasUndelivered() && broadcast.isIdle();
  }
}
