package io.starling.gossip.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes of one cluster know and nobody else. Never printed, never sent. Choose it at
 * random: 128 bits or more.
 */
public final class SharedSecret {
  /** Never empty. A dialer proves the first two, and an acceptor takes any. */
  private volatile List<String> values;

  private SharedSecret(List<String> values) {
    this.values = values;
  }

  /** The secret in an operator's file or variable; empty for a cluster without one. */
  public static SharedSecret of(String text) {
    return new SharedSecret(List.of(text));
  }

  /**
   * A secret that earlier versions read differently from the same file. A peer may know either
   * reading. The legacy one is offered first, because those versions check only one proof.
   *
   * @param legacy null if there is only one reading
   */
  public static SharedSecret of(String text, @Nullable String legacy) {
    if (legacy != null && (text.isEmpty() || legacy.isEmpty())) {
      throw new IllegalArgumentException("neither the secret nor its legacy form may be empty");
    }
    return legacy == null ? of(text) : new SharedSecret(List.of(legacy, text));
  }

  /** No secret: anybody who reaches the port is a peer, so only loopback addresses may be bound. */
  public static SharedSecret none() {
    return of("");
  }

  /** Whether there is none. */
  public boolean isEmpty() {
    return values.getFirst().isEmpty();
  }

  /**
   * Changes the secret for the connections that are made from now on. Any thread.
   *
   * @param accepted the new value, the one before it, and any others that peers may still use
   */
  public void rotate(List<String> accepted) {
    if (isEmpty() || accepted.isEmpty() || accepted.contains("")) {
      throw new IllegalArgumentException("a secret can be neither added nor removed while running");
    }
    values = List.copyOf(accepted);
  }

  List<String> values() {
    return values;
  }

  @Override
  public String toString() {
    return isEmpty() ? "no secret" : "a secret";
  }
}
