package io.starling.node.events;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What nodes say to each other of events. Each may be lost. */
public sealed interface EventMessage {
  /**
   * The digests of the sender's events.
   *
   * @param extendedDigest null if the sender supports only slot events
   */
  record EventsKnown(long digest, @Nullable Long extendedDigest) implements EventMessage {
    public EventsKnown(long digest) {
      this(digest, null);
    }
  }

  /** That is all I know. */
  record EventsReply(List<PlannedEvent> events) implements EventMessage {
    public EventsReply {
      events = List.copyOf(events);
    }
  }
}
