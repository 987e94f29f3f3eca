package io.starling.chaos.scenario.clients;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What one library's application has seen. Any thread. */
final class Tally {
  private static final int ERRORS_KEPT = 5;

  enum Event {
    INCREMENT,
    TRANSFER,
    POP,
    MESSAGE,

    /** A blocking command ended without an element, before its time. */
    EARLY,

    /** The library gave up on a reply. */
    TIMEOUT,
    ERROR
  }

  private final String library;
  private final Map<Event, Long> counts = new EnumMap<>(Event.class);
  private final Set<String> errors = new TreeSet<>();

  Tally(String library) {
    this.library = library;
  }

  String library() {
    return library;
  }

  String key(String name) {
    return library + ":" + name;
  }

  synchronized void add(Event event) {
    counts.merge(event, 1L, Long::sum);
  }

  synchronized void addError(String text) {
    add(Event.ERROR);
    if (errors.size() < ERRORS_KEPT) {
      errors.add(text);
    }
  }

  synchronized long count(Event event) {
    return counts.getOrDefault(event, 0L);
  }

  /** The first few different ones. */
  synchronized List<String> errors() {
    return List.copyOf(errors);
  }
}
