package io.starling.node.events;

import java.util.List;

/** What nodes say to each other of events. Each may be lost. */
public sealed interface EventMessage {
  /** That is the digest of what I know. */
  record EventsKnown(long digest) implements EventMessage {}

  /** That is all I know. */
  record EventsReply(List<PlannedEvent> events) implements EventMessage {
    public EventsReply {
      events = List.copyOf(events);
    }
  }
}
