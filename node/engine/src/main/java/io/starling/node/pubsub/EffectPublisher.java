package io.starling.node.pubsub;

import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Pub/sub as the segments use it. Any thread. */
public interface EffectPublisher {
  boolean notifies(EventClass eventClass);

  /**
   * The receivers that a publication would have on this node. Charges the matching to {@code work}.
   */
  int localReceivers(byte[] channel, boolean sharded, LongConsumer work);

  /**
   * Publishes the messages and keyspace events of a committed request.
   *
   * @param delivered if not null, runs in any thread when the responsive nodes have them all; it
   *     must only hand work to another executor
   */
  void publish(List<Effect> effects, @Nullable Runnable delivered);

  /** Whether keyspace events of any class may be wanted. */
  boolean notifiesAny();
}
