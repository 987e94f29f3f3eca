package io.starling.node.cli.demo;

import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.ReconnectingClient;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The node through which the demo writes or reads its orders. */
final class OrderStore implements OrderLedger.Store, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final ReconnectingClient node;

  OrderStore(HostAndPort address) {
    this.node = new ReconnectingClient(List.of(Endpoint.plain(address, null)), TIMEOUT, List.of());
  }

  @Override
  public Optional<String> call(String... words) throws IOException {
    Reply reply = node.use(client -> client.call(words));
    return reply.equals(Reply.NIL) ? Optional.empty() : Optional.of(RespClient.text(reply));
  }

  @Override
  public void close() {
    node.close();
  }
}
