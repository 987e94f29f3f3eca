package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import java.util.List;

/** A message between nodes. Each process numbers its publications from 0. */
public sealed interface PubSubMessage {
  /** The process that publishes or asks; a response repeats it. */
  long incarnation();

  /**
   * Consecutive publications from number {@code first} on; a heartbeat if there are none.
   *
   * @param oldest the lowest number that can still be resent
   * @param end the number of the sender's next publication
   */
  record Batch(long incarnation, long oldest, long first, long end, List<Publication> publications)
      implements PubSubMessage {
    public Batch {
      if (oldest < 0 || first < oldest || end < first || publications.size() > end - first) {
        throw new IllegalArgumentException(
            "batch at " + first + " is outside " + oldest + " to " + end);
      }
    }
  }

  /**
   * The receiver needs nothing below {@code next}.
   *
   * @param receivers for the publications just below {@code next}, in order
   * @param resend whether the batch was dropped because it started above {@code next}
   */
  record Ack(long incarnation, long next, List<Integer> receivers, boolean resend)
      implements PubSubMessage {
    public Ack {
      if (next < receivers.size()) {
        throw new IllegalArgumentException(receivers.size() + " counts below " + next);
      }
    }
  }

  /** Asks for subscriber counts. */
  record Query(long incarnation, long id, NameFilter filter) implements PubSubMessage {}

  /** The counts of one node. */
  record Answer(long incarnation, long id, SubscriberCounts counts) implements PubSubMessage {}
}
