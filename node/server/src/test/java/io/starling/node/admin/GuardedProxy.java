package io.starling.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.SecuritySettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Serves an admin port under a path prefix, with the access checks for a client on another machine.
 */
public final class GuardedProxy implements AutoCloseable {
  private static final String PREFIX = "/starling";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, AdminResponse> replaced = new ConcurrentHashMap<>();
  private final HostAndPort node;
  private final RequestGuard guard;
  private final HttpServer server;

  public GuardedProxy(HostAndPort node, String secret) throws IOException {
    this.node = node;
    guard =
        new RequestGuard(
            List.of(), () -> Stream.ofNullable(secret).toList(), SecuritySettings.AdminAuth.REMOTE);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(PREFIX, this::handle);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + PREFIX + "/";
  }

  /** Answers this path in place of the node. */
  public void replace(String path, String json) {
    replaced.put(path, AdminResponse.json(json));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      AdminRequest request = asRemoteRequest(exchange);
      Optional<AdminResponse> own =
          guard.refusal(request).or(() -> Optional.ofNullable(replaced.get(request.path())));
      if (own.isPresent()) {
        reply(exchange, own.get().status(), own.get().body());
        return;
      }
      HttpResponse<String> response =
          client.send(
              HttpRequest.newBuilder(
                      URI.create("http://" + node + request.path() + "?" + request.query()))
                  .timeout(Duration.ofSeconds(40))
                  .header("Content-Type", "application/json")
                  .method(request.method(), BodyPublishers.ofString(request.body()))
                  .build(),
              BodyHandlers.ofString());
      exchange.getResponseHeaders().putAll(response.headers().map());
      reply(exchange, response.statusCode(), response.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static AdminRequest asRemoteRequest(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getRequestHeaders();
    URI uri = exchange.getRequestURI();
    return new AdminRequest(
        exchange.getRequestMethod(),
        uri.getRawPath().substring(PREFIX.length()),
        uri.getRawQuery() == null ? "" : uri.getRawQuery(),
        new AdminRequest.Headers(
            RequestSource.REMOTE,
            headers.getFirst("Host"),
            headers.getFirst("Origin"),
            headers.getFirst("Authorization"),
            headers.getFirst("Content-Type")),
        new String(exchange.getRequestBody().readAllBytes(), UTF_8));
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
    client.shutdownNow();
  }
}
