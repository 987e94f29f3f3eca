package io.starling.node.cli.prometheus;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Calls the Prometheus HTTP API, with one deadline for all requests and a size limit for each.
 * Redirects are not followed, so credentials reach only the given server.
 */
final class PrometheusClient implements AutoCloseable {
  private static final int BODY_MIB_MAX = 32;
  private static final int QUOTED_CHARS_MAX = 500;

  private final URI base;
  private final HttpClient http;
  private final Credentials credentials;
  private final long deadlineNanos;
  private final Set<String> warnings = new LinkedHashSet<>();

  private record Response(int status, byte[] body) {}

  PrometheusClient(URI base, Credentials credentials, HttpClient http, Duration timeout) {
    this.base = base;
    this.credentials = credentials;
    this.http = http;
    this.deadlineNanos = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
  }

  /** The parsed series of one range query. Both ends are inclusive. */
  List<?> queryRange(String query, long startMillis, long endMillis, long stepMillis)
      throws CommandFailedException {
    String parameters =
        "query=%s&start=%s&end=%s&step=%sms"
            .formatted(
                URLEncoder.encode(query, StandardCharsets.UTF_8),
                BigDecimal.valueOf(startMillis, 3),
                BigDecimal.valueOf(endMillis, 3),
                stepMillis);
    Response response = get(URI.create(base + "/api/v1/query_range?" + parameters));
    if (response.body().length > BODY_MIB_MAX << 20) {
      throw failure("the response exceeds " + BODY_MIB_MAX + " MiB; select fewer series");
    }
    Map<?, ?> root = parse(response.body());
    if (root.get("error") instanceof String error) {
      throw failure("the query failed (HTTP " + response.status() + "): " + printable(error));
    }
    if (response.status() != 200) {
      throw failure("HTTP " + response.status() + ": " + explain(response));
    }
    if (root.get("warnings") instanceof List<?> reported) {
      reported.stream()
          .limit(10)
          .forEach(each -> warnings.add("Prometheus: " + printable(String.valueOf(each))));
    }
    if (root.get("data") instanceof Map<?, ?> data
        && "matrix".equals(data.get("resultType"))
        && data.get("result") instanceof List<?> result) {
      return result;
    }
    throw failure("the response is not the result of a Prometheus range query; check the URL");
  }

  /** The distinct warnings of the responses so far. */
  Set<String> warnings() {
    return warnings;
  }

  CommandFailedException failure(String problem) {
    return new CommandFailedException(base + ": " + problem);
  }

  /** Uses another thread because the HTTP client's own timeout does not cover the body. */
  private Response get(URI uri) throws CommandFailedException {
    FutureTask<Response> download = new FutureTask<>(() -> download(uri));
    Thread.startVirtualThread(download);
    try {
      return download.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw failure("timed out; shorten --range or raise --prometheus-timeout");
    } catch (ExecutionException e) {
      String cause =
          printable(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
      throw failure(
          switch (e.getCause()) {
            case ConnectException refused -> "cannot connect; check the host and port";
            case SSLException tls -> "TLS failed (for a private CA, use --prometheus-ca): " + cause;
            case null, default -> "the request failed: " + cause;
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("interrupted");
    } finally {
      download.cancel(true);
    }
  }

  private Response download(URI uri) throws IOException, InterruptedException {
    HttpRequest request = credentials.authorize(HttpRequest.newBuilder(uri)).build();
    HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      return new Response(response.statusCode(), body.readNBytes((BODY_MIB_MAX << 20) + 1));
    }
  }

  private static Map<?, ?> parse(byte[] body) {
    try {
      return Json.readAny(body) instanceof Map<?, ?> root ? root : Map.of();
    } catch (IOException notJson) {
      return Map.of();
    }
  }

  private String explain(Response response) {
    return switch (response.status()) {
      case 301, 302, 303, 307, 308 -> "redirects are not followed; give the final URL";
      case 401, 403 ->
          "access denied; check --prometheus-token-file, or --prometheus-user and --prometheus-password-file";
      case 404 -> "no Prometheus API here; check the URL and its path prefix";
      default -> printable(new String(response.body(), StandardCharsets.UTF_8));
    };
  }

  private String printable(String serverText) {
    String text = credentials.redact(serverText).replaceAll("\\p{Cc}+", " ").strip();
    return text.length() > QUOTED_CHARS_MAX ? text.substring(0, QUOTED_CHARS_MAX) + "..." : text;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
