package io.starling.node.events;

import io.starling.node.events.EventMessage.EventsKnown;
import io.starling.node.events.EventMessage.EventsReply;
import io.starling.storage.id.NodeId;
import java.util.List;

/** Has all nodes know the same events: each compares its book with another's, in turn. */
public final class EventExchange {
  private final EventRegistry book;
  private final Output output;
  private int turn;

  /** Where the messages go. */
  @FunctionalInterface
  public interface Output {
    void send(NodeId to, EventMessage message);
  }

  public EventExchange(EventRegistry book, Output output) {
    this.book = book;
    this.output = output;
  }

  /** Compares with one other node; every few seconds. */
  public void tick(List<NodeId> others) {
    if (!others.isEmpty()) {
      turn = (turn + 1) % others.size();
      output.send(others.get(turn), new EventsKnown(book.digest(), book.extendedDigest()));
    }
  }

  /** Sends a local change at once. The comparisons of {@link #tick} repair a lost message. */
  public void broadcast(List<NodeId> others) {
    EventsReply all = new EventsReply(book.all());
    others.forEach(other -> output.send(other, all));
  }

  /** Takes a message; whether there was anything new in it. */
  public boolean receive(NodeId from, EventMessage message, long nowMillis) {
    return switch (message) {
      case EventsKnown known -> {
        Long extended = known.extendedDigest();
        if (known.digest() != book.digest()
            || (extended != null && extended != book.extendedDigest())) {
          output.send(from, new EventsReply(book.all()));
        }
        yield false;
      }
      // Never answered: two nodes that disagree would talk for ever. Their next ticks compare.
      case EventsReply told -> book.merge(told.events(), nowMillis);
    };
  }
}
