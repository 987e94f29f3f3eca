package io.starling.node.bench;

import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;

/** Before any load, checks the target's addresses and password, and reads its slot map. */
final class FirstContact {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private FirstContact() {}

  /**
   * Connects to every address of a target.
   *
   * @throws IOException if one fails; the message says which and why
   */
  static SlotOwners with(Target target) throws IOException {
    SlotOwners owners = new SlotOwners();
    for (HostAndPort address : target.addresses()) {
      try {
        check(address, target, owners);
      } catch (IOException e) {
        // A timeout does not name its address.
        boolean named = String.valueOf(e.getMessage()).contains(address.toString());
        throw named ? e : new IOException(address + ": " + e.getMessage(), e);
      }
    }
    return owners;
  }

  private static void check(HostAndPort address, Target target, SlotOwners owners)
      throws IOException {
    try (RespClient client =
        RespClient.connect(Endpoint.plain(address, target.password()), TIMEOUT)) {
      client.call("PING");
      if (target.cluster()) {
        owners.learn(client.call("CLUSTER", "SLOTS"));
      }
    }
  }
}
