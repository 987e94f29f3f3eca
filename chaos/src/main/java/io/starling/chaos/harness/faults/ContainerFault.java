package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.MemoryLimit;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.ServerUnderTest;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** A node runs in a small container, and clients send it more at once than its heap can hold. */
final class ContainerFault {
  private static final long LIMIT_BYTES = 512 << 20;

  /** What the launcher chooses under that limit. */
  private static final String HEAP = "-Xmx134m -XX:MaxNewSize=32m";

  private static final int CLIENTS = 8;
  private static final int VALUE_BYTES = 12_000_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private ContainerFault() {}

  static Undo shrink(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    victim.kill();
    MemoryLimit limit = MemoryLimit.forSuccessorOf(victim.pid(), LIMIT_BYTES);
    victim.machine().contain(limit, HEAP);
    victim.start();
    return () -> {
      try (limit) {
        if (!Poll.until(TIMEOUT, victim.server()::isUp)) {
          throw new IOException(victim.server().name() + " did not start in a small container");
        }
        writeAtOnce(victim.server());
      } finally {
        victim.kill();
        victim.machine().release();
        victim.start();
      }
    };
  }

  /** Every client must get a reply, which may be an error. */
  private static void writeAtOnce(ServerUnderTest server) throws IOException, InterruptedException {
    String value = "v".repeat(VALUE_BYTES);
    List<Callable<Reply>> writes =
        IntStream.range(0, CLIENTS)
            .<Callable<Reply>>mapToObj(client -> () -> write(server, "large." + client, value))
            .toList();
    try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Reply> write : clients.invokeAll(writes)) {
        Reply _ = write.get();
      }
    } catch (ExecutionException lost) {
      throw new IOException(server.name() + " did not answer in a small container", lost);
    }
  }

  private static Reply write(ServerUnderTest server, String key, String value) throws IOException {
    Address port = server.address(ClientPort.ANY_KEY);
    Endpoint node = Endpoint.plain(new HostAndPort(port.host(), port.port()), server.password());
    try (RespClient client = RespClient.connect(node, TIMEOUT)) {
      return client.call("SET", key, value, "EX", "5");
    }
  }
}
