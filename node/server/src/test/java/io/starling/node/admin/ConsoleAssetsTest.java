package io.starling.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.SecuritySettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsoleAssetsTest {
  private final AdminServer server =
      AdminServer.listen(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
          List.of(),
          List::of,
          SecuritySettings.AdminAuth.REMOTE,
          null);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void stop() {
    http.close();
    server.close();
  }

  @Test
  void servesEverySourceFileUnchangedWhileTheNodeIsStillStarting() throws Exception {
    Path resources = Path.of("src/main/resources");
    try (Stream<Path> files = Files.walk(resources.resolve("console"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String path = file.endsWith("index.html") ? "/" : "/" + resources.relativize(file);
        assertEquals(Files.readString(file), send(request(path)).body(), path);
      }
    }
  }

  @Test
  void servesNoOtherResource() {
    ConsoleAssets assets = new ConsoleAssets();
    for (String path :
        List.of(
            "/console/",
            "/console/../simplelogger.properties",
            "/simplelogger.properties",
            "/console/vendor/uPlot.esm.js")) {
      assertNull(assets.find(path), path);
    }
  }

  @Test
  void answersNotModifiedOnlyToTheFilesOwnValidator() throws Exception {
    String etag = send(request("/")).headers().firstValue("ETag").orElseThrow();
    for (String validator : List.of(etag, "\"other\", W/" + etag)) {
      HttpResponse<String> cached = send(request("/").header("If-None-Match", validator));
      assertEquals(304, cached.statusCode());
      assertEquals(List.of("no-cache"), cached.headers().allValues("Cache-Control"));
    }
    assertEquals(200, send(request("/console/main.js").header("If-None-Match", etag)).statusCode());
    assertEquals(200, send(request("/healthz").header("If-None-Match", "*")).statusCode());
  }

  @Test
  void forbidsFramingAndInlineCode() throws Exception {
    String policy =
        send(request("/")).headers().firstValue("Content-Security-Policy").orElseThrow();
    assertTrue(
        policy.contains("default-src 'none'") && policy.contains("frame-ancestors 'none'"), policy);
    assertFalse(policy.contains("unsafe"), policy);
  }

  @Test
  void acceptsOnlyGetAndHead() throws Exception {
    assertEquals(200, send(request("/").HEAD()).statusCode());
    assertEquals(
        405,
        send(request("/")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{}")))
            .statusCode());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
        URI.create("http://localhost:" + server.address().getPort() + path));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), BodyHandlers.ofString());
  }
}
