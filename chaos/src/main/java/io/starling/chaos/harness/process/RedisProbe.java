package io.starling.chaos.harness.process;

import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;

/** Queries a Redis server that may be down, waiting at most a second for each step. */
public final class RedisProbe {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private RedisProbe() {}

  /**
   * Sends the commands together, and returns the text of the first reply; empty if there was none.
   *
   * @param commands one a line, with spaces between the words
   */
  public static String ask(Address address, String commands) {
    Endpoint server = Endpoint.plain(new HostAndPort(address.host(), address.port()), null);
    try (RespClient client = RespClient.connect(server, TIMEOUT)) {
      for (String command : commands.lines().toList()) {
        client.send(command.split(" ", -1));
      }
      client.flush();
      return RespClient.text(client.read());
    } catch (IOException noAnswer) {
      return "";
    }
  }
}
