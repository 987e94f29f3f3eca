package io.starling.node.bench;

import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;

/**
 * The first connection to a target, before there is any load: is anyone there, is the password
 * right, who serves what? Blocks for a few seconds at most.
 */
final class FirstContact {
  private static final Duration TIME_MAX = Duration.ofSeconds(5);

  private FirstContact() {}

  /**
   * Asks every address of a target.
   *
   * @throws IOException if one does not answer as it should; the message says which and why
   */
  static SlotOwners with(Target target) throws IOException {
    SlotOwners owners = new SlotOwners();
    for (HostAndPort address : target.addresses()) {
      try {
        meet(address, target, owners);
      } catch (IOException e) {
        throw new IOException(address + ": " + e.getMessage(), e);
      }
    }
    return owners;
  }

  private static void meet(HostAndPort address, Target target, SlotOwners owners)
      throws IOException {
    try (RespConnection connection = new RespConnection(address, TIME_MAX)) {
      if (target.password() != null) {
        connection.ask("AUTH", target.password());
      }
      connection.ask("PING");
      if (target.cluster()) {
        owners.learn(connection.ask("CLUSTER", "SLOTS"));
      }
    }
  }
}
