package io.starling.node.routing;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * How far a connection's commands keep their order
 * (docs/use/consistency.md#order-within-a-connection).
 */
public enum Ordering {
  /** Pipelined commands run in parallel, as far as {@link ConnectionOrder} allows. */
  DEFAULT,
  /** One command runs at a time, and one with keys in several segments is a transaction. */
  STRICT;

  /** As written in settings and commands. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Ordering> named(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findFirst();
  }
}
