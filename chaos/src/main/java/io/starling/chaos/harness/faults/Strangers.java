package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerUnderTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Who has no business with a node, and bothers it all the same. */
final class Strangers {
  private static final int CONNECT_MILLIS = 200;
  private static final int CONNECTIONS_PER_PORT = 1_000;

  /** More than a node without files can still take. */
  private static final int CLIENTS_OF_A_TRIAL = 8;

  private static final int ANSWER_MILLIS = 2_000;

  /** More than {@code maxclients}, by default. */
  private static final int CLIENTS = 10_500;

  /** That this process keeps for those who have business. */
  private static final int FILES_KEPT = 2_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int BYTES_MAX = 4_096;
  private static final int BREATH_MILLIS = 2;

  /**
   * What almost makes sense to one port or another: a little, and then nothing, or far too much.
   */
  private static final List<String> BEGINNINGS =
      List.of(
          "",
          "*2147483647\r\n$1\r\n",
          "*3\r\n$3\r\nSET\r\n$-5\r\n",
          "*1\r\n$999999999999\r\n",
          "GET / HTTP/1.1\r\nHost: ",
          "POST /api/drain HTTP/1.1\r\nContent-Length: 99999999999\r\n\r\n",
          "\u007f\u00ff\u00ff\u00ff",
          "\u0000\u0000\u0004\u0000\b\u0001");

  private Strangers() {}

  static Undo babble(Scene scene) {
    List<Address> ports = scene.node().server().allPorts();
    return Repetition.of(() -> {
      SplittableRandom random = scene.random();
      try (Socket socket = connect(ports.get(random.nextInt(ports.size())))) {
        OutputStream out = socket.getOutputStream();
        String beginning = BEGINNINGS.get(random.nextInt(BEGINNINGS.size()));
        out.write(beginning.getBytes(StandardCharsets.ISO_8859_1));
        byte[] noise = new byte[random.nextInt(BYTES_MAX)];
        random.nextBytes(noise);
        out.write(noise);
      } catch (IOException refused) {
        // As it should be.
      }
      Thread.sleep(BREATH_MILLIS);
    });
  }

  /** All its ports, and so many clients that the node turns others away. */
  static Undo flood(Scene scene) throws IOException, InterruptedException {
    ServerUnderTest server = scene.node().server();
    List<Address> ports = server.allPorts();
    int files = ports.size() * CONNECTIONS_PER_PORT + CLIENTS + FILES_KEPT;
    if (ProcessUsage.filesMax(ProcessHandle.current().pid()) < files) {
      throw new IOException("the flood fault needs " + files + " open files: see ulimit -n");
    }
    List<Socket> open = new ArrayList<>();
    for (Address port : ports) {
      open.addAll(occupy(port, CONNECTIONS_PER_PORT, Duration.ZERO));
    }
    List<Socket> clients = occupy(server.address(ClientPort.ANY_KEY), CLIENTS, TIMEOUT);
    open.addAll(clients);
    return () -> {
      for (Socket socket : open) {
        socket.close();
      }
      if (clients.size() < CLIENTS) {
        throw new IOException(
            "%s accepted only %,d client connections".formatted(server.name(), clients.size()));
      }
    };
  }

  /** Whether a node has no file left for one of a few clients more. */
  static boolean areLeftWaiting(ServerUnderTest server) throws IOException {
    List<Socket> open = new ArrayList<>();
    try {
      boolean answers = true;
      while (answers && open.size() < CLIENTS_OF_A_TRIAL) {
        Socket socket = connect(server.address(ClientPort.ANY_KEY));
        open.add(socket);
        answers = answers(socket);
      }
      return !answers;
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  private static boolean answers(Socket client) {
    try {
      client.setSoTimeout(ANSWER_MILLIS);
      client.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
      return client.getInputStream().read() >= 0;
    } catch (IOException none) {
      return false;
    }
  }

  /**
   * As many as it takes, and at most so many.
   *
   * @param timeout with a port that takes none for a moment, since too many wait at it
   */
  private static List<Socket> occupy(Address port, int connections, Duration timeout)
      throws InterruptedException {
    List<Socket> open = new ArrayList<>();
    long until = System.nanoTime() + timeout.toNanos();
    boolean takes = true;
    while (open.size() < connections && (takes || System.nanoTime() - until < 0)) {
      try {
        open.add(connect(port));
        takes = true;
      } catch (IOException full) {
        takes = false;
        Thread.sleep(BREATH_MILLIS);
      }
    }
    return open;
  }

  private static Socket connect(Address address) throws IOException {
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      return socket;
    } catch (IOException refused) {
      socket.close();
      throw refused;
    }
  }
}
