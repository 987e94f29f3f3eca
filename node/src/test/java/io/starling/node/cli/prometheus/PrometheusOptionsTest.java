package io.starling.node.cli.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.starling.node.cli.Screen;
import io.starling.node.cli.anomalies.DetectCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Usage errors, and responses that a healthy Prometheus does not send. */
class PrometheusOptionsTest {
  private static final String TOKEN = "s3cr3t";

  @TempDir private Path directory;
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private String url;
  private volatile HttpHandler handler;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
          handler.handle(exchange);
        });
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(int status, String body) {
    handler =
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, 0);
            exchange
                .getResponseBody()
                .write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
          }
        };
  }

  private void respondWithSeries(String series) {
    respond(
        200,
        "{'warnings':['partial result'],'data':{'resultType':'matrix','result':[" + series + "]}}");
  }

  private static void expect(int exitCode, String message, String... arguments) {
    Screen screen = new Screen();
    assertEquals(exitCode, screen.run(new DetectCommand(), arguments), screen::toString);
    assertTrue(screen.err.toString().contains(message), screen::toString);
    assertFalse(
        screen.toString().contains(TOKEN) || screen.toString().contains("\tat "), screen::toString);
  }

  private void query(int exitCode, String message, String... options) {
    expect(
        exitCode,
        message,
        Stream.concat(
                Stream.of("--prometheus", url, "--query=up", "--range=1h", "--end=1800000000"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private String tokenFile(String content) throws IOException {
    return "--prometheus-token-file=" + Files.writeString(directory.resolve("token"), content);
  }

  @Test
  void sendsTheTokenAndPrintsWarnings() throws IOException {
    respondWithSeries("{'values':[[1800000000,'1']]}");
    query(0, "partial result", tokenFile("\uFEFF" + TOKEN + "\r\n"));
    assertEquals(List.of("Bearer " + TOKEN), authorizations);
  }

  @Test
  void neverPrintsACredential() throws IOException {
    respond(502, "bad header: Bearer " + TOKEN);
    query(1, "HTTP 502: bad header", tokenFile(TOKEN));
    query(1, "the token alone", tokenFile(TOKEN + "\u20ac"));
    query(1, "empty", tokenFile("\n"));
    query(1, "no such file", "--prometheus-token-file=" + TOKEN);
    String withPassword = url.replace("//", "//ann:" + TOKEN + "@");
    expect(2, "remove the credentials", "--prometheus", withPassword, "--query=up");
    expect(2, "without parameters", "--prometheus", url + "?token=" + TOKEN, "--query=up");
    expect(2, "cannot be a URL", withPassword);
  }

  @Test
  void followsNoRedirect() {
    respond(302, "");
    query(1, "final URL");
    assertEquals(1, authorizations.size());
  }

  @Test
  void givesUpOnABodyThatStalls() {
    handler =
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().flush();
        };
    query(1, "timed out", "--prometheus-timeout=300ms");
  }

  @Test
  void limitsTheSizeOfTheResult() {
    handler =
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            for (int mib = 0; mib < 33; mib++) {
              exchange.getResponseBody().write(new byte[1 << 20]);
            }
          }
        };
    query(1, "exceeds 32 MiB");
    respondWithSeries(
        IntStream.range(0, 1001)
            .mapToObj(i -> "{'metric':{'i':'" + i + "'},'values':[]}")
            .collect(Collectors.joining(",")));
    query(1, "more than 1000 series");
    query(1, "more than 5 series", "--step=10ms");
  }

  @Test
  void rejectsMalformedResponses() {
    for (String body : List.of("", "null", "<html>", "{'data':{'resultType':'matrix','result':[")) {
      respond(200, body);
      query(1, "not the result");
    }
    respondWithSeries("{'values':[[1800000000,'x']]}");
    query(1, "not a number");
    respondWithSeries("{'values':[[1800000000]]}");
    query(1, "not a pair");
    respondWithSeries("{'histograms':[]}");
    query(1, "histogram_quantile");
  }

  @Test
  void rejectsOptionsThatDoNotFit() {
    expect(2, "FILE");
    expect(2, "needs --query", "--prometheus", url);
    expect(2, "--range needs --prometheus", "a.csv", "--range=1d");
    expect(2, "--end", "--prometheus", url, "--query=up", "--end=20260301");
    query(2, "cannot be combined", "a.csv");
    query(2, "files only", "--column=2");
    query(2, "--range must be", "--step=1ms");
    query(2, "--range must be", "--step=1h");
    query(2, "or both", "--prometheus-user=ann");
    assertEquals(List.of(), authorizations);
  }
}
