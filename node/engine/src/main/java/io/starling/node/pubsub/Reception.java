package io.starling.node.pubsub;

import io.starling.node.pubsub.PubSubMessage.Ack;
import io.starling.node.pubsub.PubSubMessage.Batch;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** Delivers the publications of other nodes once and in order, and detects gaps. */
final class Reception {
  /** Beyond this many, the process that was heard least recently is forgotten. */
  private static final int SOURCES_MAX = 4096;

  private record Source(NodeId node, long incarnation) {}

  private final Subscriptions subscriptions;
  private final SequencedMap<Source, Long> nextBySource = new LinkedHashMap<>();
  private final Set<NodeId> heard = new LinkedHashSet<>();
  private long gaps;

  Reception(Subscriptions subscriptions) {
    this.subscriptions = subscriptions;
  }

  /** Whether all these nodes have sent their position since they last disconnected. */
  boolean hasHeard(List<NodeId> nodes) {
    return heard.containsAll(nodes);
  }

  void disconnected(NodeId node) {
    heard.remove(node);
  }

  long gaps() {
    return gaps;
  }

  /** Stops when the work reaches the limit; a later call with the same batch goes on. */
  Ack onBatch(NodeId from, Batch batch, long workLimit) {
    Source source = new Source(from, batch.incarnation());
    long next = nextBySource.getOrDefault(source, 0L);
    if (subscriptions.isEmpty()) {
      next = Math.max(next, batch.end());
    } else if (next < batch.oldest()) {
      gaps++;
      subscriptions.reportLoss("publications of node " + from + " were lost");
      next = batch.end();
    }
    List<Integer> receivers = new ArrayList<>();
    for (; holds(batch, next) && subscriptions.workUnits() < workLimit; next++) {
      receivers.add(subscriptions.deliver(batch.publications().get((int) (next - batch.first()))));
    }
    heard.add(from);
    nextBySource.putLast(source, next);
    if (nextBySource.size() > SOURCES_MAX) {
      nextBySource.pollFirstEntry();
    }
    return new Ack(batch.incarnation(), next, receivers, next < batch.first());
  }

  static boolean holds(Batch batch, long number) {
    return number >= batch.first() && number - batch.first() < batch.publications().size();
  }
}
