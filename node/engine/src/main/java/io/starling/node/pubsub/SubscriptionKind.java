package io.starling.node.pubsub;

/** The three namespaces of subscriptions. */
public enum SubscriptionKind {
  CHANNEL(""),
  PATTERN("p"),
  SHARD("s");

  private final String prefix;

  SubscriptionKind(String prefix) {
    this.prefix = prefix;
  }

  /** The name of a command or push for this kind, such as {@code pmessage} for {@code message}. */
  public String word(String base) {
    return prefix + base;
  }
}
