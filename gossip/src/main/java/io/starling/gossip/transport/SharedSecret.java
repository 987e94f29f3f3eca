package io.starling.gossip.transport;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes of one cluster know and nobody else. Never printed, never sent. Choose it at
 * random: 128 bits or more.
 */
public final class SharedSecret {
  private final byte[] bytes;
  private final @Nullable SharedSecret alternative;

  private SharedSecret(String text, @Nullable SharedSecret alternative) {
    this.bytes = text.getBytes(StandardCharsets.UTF_8);
    this.alternative = alternative;
  }

  /** The secret in an operator's file or variable; empty for a cluster without one. */
  public static SharedSecret of(String text) {
    return new SharedSecret(text, null);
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
    return legacy == null ? of(text) : new SharedSecret(legacy, of(text));
  }

  /** No secret: anybody who reaches the port is a peer, so only loopback addresses may be bound. */
  public static SharedSecret none() {
    return of("");
  }

  /** Whether there is none. */
  public boolean isEmpty() {
    return bytes.length == 0;
  }

  @Nullable SharedSecret alternative() {
    return alternative;
  }

  byte[] bytes() {
    return bytes;
  }

  @Override
  public String toString() {
    return isEmpty() ? "no secret" : "a secret";
  }
}
