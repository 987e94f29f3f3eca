package io.starling.chaos.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import tools.jackson.jr.ob.JSON;

/** A node process of the build on the class path, driven only through its external interfaces. */
final class ContractNode implements AutoCloseable {
  static final String SECRET = "the secret of the contract tests";

  private static final int TIMEOUT_SECONDS = 40;

  // Below the range of outgoing connections, which could take a port before the node binds it.
  private static final int PORT_MAX = 32_700;
  private static int nextPort = 30_000 + (int) (ProcessHandle.current().pid() % 20) * 100;

  final int port = freePort();
  final int clusterPort = freePort();
  final int peerPort = freePort();
  final int adminPort = freePort();
  final Path data;

  private final Path log;
  private final Process process;

  /** The status, media type and body of an HTTP response. */
  record Response(int status, String type, String body) {}

  /**
   * Starts a node, with settings from flags, a file and the environment.
   *
   * <p>Names resolve through the file {@code hosts} beside the data directory. Recorded nodes know
   * their peers by a name that only the recorder enters there, so a test never dials an old port.
   */
  ContractNode(Path data, String... flags) throws IOException {
    this(data, NodeJvm.options(), flags);
  }

  ContractNode(Path data, List<String> jvmOptions, String... flags) throws IOException {
    this.data = data;
    log = Path.of(data + ".log");
    Path config =
        Files.writeString(Path.of(data + ".conf"), "# Ports\nadmin-port = " + adminPort + "\n");
    Path hosts = data.resolveSibling("hosts");
    Files.writeString(
        hosts,
        "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.matches("-(java)?agent.*"))
        .forEach(command::add);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts));
    command.addAll(jvmOptions);
    command.addAll(List.of(CommandLineFacts.MAIN_CLASS, "node"));
    command.addAll(
        List.of(
            "--data=" + data,
            "--config=" + config,
            "--port=" + port,
            "--peer-port=" + peerPort,
            "--segments=8",
            "--loops=1",
            "--stop-with=" + ProcessHandle.current().pid()));
    command.addAll(List.of(flags));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("STARLING_CLUSTER_PORT", Integer.toString(clusterPort));
    builder.environment().put("STARLING_SECRET", SECRET);
    process = builder.start();
  }

  static synchronized int freePort() throws IOException {
    while (true) {
      try (ServerSocket socket =
          new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (IOException taken) {
        if (nextPort > PORT_MAX) {
          throw taken;
        }
      }
    }
  }

  /** The flag with which another node joins this one. */
  String asSeed() {
    return "--seed=127.0.0.1:" + peerPort;
  }

  void awaitReady() throws Exception {
    await("readiness", () -> request("/readyz", "").status() == 200);
  }

  /** Polls until a condition holds; a refused connection counts as "not yet". */
  void await(String what, Callable<Boolean> condition) throws Exception {
    long start = System.nanoTime();
    IOException last = null;
    do {
      try {
        if (condition.call()) {
          return;
        }
      } catch (IOException unreachable) {
        last = unreachable;
      }
    } while (!process.waitFor(100, TimeUnit.MILLISECONDS)
        && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS));
    throw new AssertionError(
        "Gave up waiting for " + what + ". Log:\n" + Files.readString(log), last);
  }

  /**
   * Sends a POST with this JSON body, or a GET if it is empty. Single quotes stand for double ones.
   */
  Response request(String path, String json) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + adminPort + path)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    try {
      http.setReadTimeout(TIMEOUT_SECONDS * 1000);
      if (!json.isEmpty()) {
        http.setRequestProperty("Content-Type", "application/json");
        http.setRequestProperty("Authorization", "Bearer " + SECRET);
        http.setDoOutput(true);
        http.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
      }
      int status = http.getResponseCode();
      try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
        return new Response(
            status,
            String.valueOf(http.getContentType()).replaceAll(";.*", ""),
            body == null ? "" : new String(body.readAllBytes(), UTF_8));
      }
    } finally {
      http.disconnect();
    }
  }

  /** The body of the response to a request that must succeed. */
  String call(String path, String json) throws IOException {
    Response response = request(path, json);
    if (response.status() != 200) {
      throw new IOException(path + ": " + response);
    }
    return response.body();
  }

  Map<String, Object> status() throws IOException {
    return JSON.std.mapFrom(call("/api/status?segments=true", ""));
  }

  /** This node's own entry in its status. */
  Map<?, ?> ownStatus() throws IOException {
    Map<String, Object> status = status();
    for (Object entry : (List<?>) status.get("nodes")) {
      if (entry instanceof Map<?, ?> node && node.get("id").equals(status.get("nodeId"))) {
        return node;
      }
    }
    throw new IOException("the node does not list itself: " + status);
  }

  /** Sends SIGTERM and returns the exit code. */
  int stop() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new AssertionError("the node ignores SIGTERM");
    }
    return process.exitValue();
  }

  /** Sends a signal such as STOP or CONT. */
  void signal(String name) throws IOException, InterruptedException {
    if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor()
        != 0) {
      throw new IOException("cannot send SIG" + name + " to the node");
    }
  }

  /** Sends SIGKILL. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
