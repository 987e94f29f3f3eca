package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.jr.ob.JSON;

/** A Prometheus process on loopback. Reads prometheus.yml and tsdb/ in its directory. */
final class RealPrometheus implements AutoCloseable {
  private final String address = "127.0.0.1:" + RealNode.freePort();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Path log;
  private final Process process;

  RealPrometheus(Path directory, String... flags) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Programs.require("prometheus").toString(),
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=tsdb",
                "--storage.tsdb.retention.time=100y",
                "--web.listen-address=" + address));
    command.addAll(List.of(flags));
    log = directory.resolve("prometheus.log");
    process = start(directory, command, log);
  }

  private static Process start(Path directory, List<String> command, Path output)
      throws IOException {
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  /** Runs promtool and asserts that it succeeds. */
  static void promtool(Path directory, String input, String... arguments) throws Exception {
    Path output = directory.resolve("promtool.log");
    Process tool =
        start(
            directory,
            Stream.concat(Stream.of(Programs.require("promtool").toString()), Stream.of(arguments))
                .toList(),
            output);
    try {
      try (OutputStream in = tool.getOutputStream()) {
        in.write(input.getBytes(StandardCharsets.UTF_8));
      }
      assertTrue(tool.waitFor(1, TimeUnit.MINUTES), "promtool timed out");
      assertEquals(0, tool.exitValue(), Files.readString(output));
    } finally {
      tool.destroyForcibly();
    }
  }

  String address() {
    return address;
  }

  void awaitReady() throws InterruptedException {
    RealNode.await(
        "Prometheus", () -> Files.readString(log), text -> text.contains("Server is ready"));
  }

  /** The values of an instant query. */
  List<Double> query(String expression) throws IOException, InterruptedException {
    URI uri =
        URI.create(
            "http://"
                + address
                + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    String body =
        http.send(
                HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build(),
                BodyHandlers.ofString())
            .body();
    Map<String, Object> root = JSON.std.mapFrom(body);
    assertEquals("success", root.get("status"), body);
    List<?> result = (List<?>) ((Map<?, ?>) root.get("data")).get("result");
    return result.stream()
        .map(series -> (List<?>) ((Map<?, ?>) series).get("value"))
        .map(sample -> Double.valueOf((String) sample.getLast()))
        .toList();
  }

  /** Waits until a query returns a finite value. */
  void awaitData(String expression) throws InterruptedException {
    RealNode.await(
        expression, () -> query(expression), values -> values.stream().anyMatch(Double::isFinite));
  }

  @Override
  public void close() {
    http.shutdownNow();
    process.destroyForcibly().onExit().join();
  }
}
