package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.docs.Repository;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * HAProxy or nginx with the shipped example configuration, on loopback. Retries are turned off,
 * because they would hide a connection that a node refuses.
 */
record RealBalancer(String name, int port, Process process) implements AutoCloseable {
  /** The ports of one backend on 127.0.0.1. */
  record Backend(int port, int agentPort) {
    static Backend of(RealNode node) {
      return new Backend(node.port(), node.settings().network().agentPort());
    }
  }

  static RealBalancer haproxy(Path directory, List<Backend> backends) throws IOException {
    int port = RealNode.freePort();
    String text = Files.readString(Repository.DEPLOY.resolve("haproxy/haproxy.cfg"));
    text = replace(text, "bind :6379", "bind 127.0.0.1:" + port);
    text = replace(text, "retries 3", "retries 0");
    assertEquals(backends.size(), text.lines().filter(line -> line.matches(" +server .*")).count());
    for (int i = 0; i < backends.size(); i++) {
      Backend backend = backends.get(i);
      text =
          replace(
              text,
              "10.0.0." + (i + 1) + ":6379 agent-port 9380",
              "127.0.0.1:" + backend.port() + " agent-port " + backend.agentPort());
    }
    Path file = Files.writeString(directory.resolve("haproxy.cfg"), text);
    return start("haproxy", port, "-db", "-f", file.toString());
  }

  static RealBalancer nginx(Path directory) throws IOException {
    int port = RealNode.freePort();
    String text = Files.readString(Repository.DEPLOY.resolve("nginx/nginx.conf"));
    text = replace(text, "listen 6379", "listen 127.0.0.1:" + port);
    text = replace(text, "proxy_next_upstream on", "proxy_next_upstream off");
    text = replace(text, "/run/nginx.pid", directory.resolve("nginx.pid").toString());
    text = replace(text, "/var/log/nginx/error.log", "stderr");
    Path file = Files.writeString(directory.resolve("nginx.conf"), text);
    return start("nginx", port, "-c", file.toString(), "-g", "daemon off;");
  }

  private static String replace(String text, String from, String to) {
    assertTrue(text.contains(from), "the example lacks " + from);
    return text.replace(from, to);
  }

  private static RealBalancer start(String name, int port, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(Programs.require(name).toString());
    return new RealBalancer(
        name,
        port,
        new ProcessBuilder(command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start());
  }

  /** Opens a new connection, and returns the port of the node that answers on it. */
  int connect() throws IOException {
    try (Jedis client = new Jedis("127.0.0.1", port, RealNode.CLIENT_MILLIS)) {
      return Integer.parseInt(client.configGet("port").get("port"));
    } catch (JedisException e) {
      throw new IOException("a connection through " + name + " failed", e);
    }
  }

  /** The percentage of 100 new connections that reach a node. */
  int share(RealNode node) throws IOException {
    int reached = 0;
    for (int i = 0; i < 100; i++) {
      reached += connect() == node.port() ? 1 : 0;
    }
    return reached;
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
  }
}
