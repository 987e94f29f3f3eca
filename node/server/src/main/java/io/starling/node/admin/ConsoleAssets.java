package io.starling.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The web console's files, held in memory. A request's path is only a key into this table, so it
 * cannot name any other resource.
 */
final class ConsoleAssets {
  private static final String CONSOLE = "/console/";
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";
  private static final List<String> UPLOT_FILES = List.of("uPlot.iife.min.js", "uPlot.min.css");
  private static final List<String> FILES =
      List.of(
          "data/api.js",
          "data/poller.js",
          "data/secret.js",
          "data/slots.js",
          "logo.svg",
          "main.js",
          "styles/controls.css",
          "styles/data.css",
          "styles/layout.css",
          "styles/theme.css",
          "ui/canvas.js",
          "ui/dialog.js",
          "ui/dom.js",
          "ui/format.js",
          "ui/parts.js",
          "ui/table.js",
          "views/chains.js",
          "views/decisions.js",
          "views/dimensions.js",
          "views/events.js",
          "views/history.js",
          "views/keys.js",
          "views/layout.js",
          "views/moves.js",
          "views/nodes.js",
          "views/overview.js",
          "views/scaling.js",
          "views/segments.js",
          "widgets/actions.js",
          "widgets/decision-table.js",
          "widgets/event-form.js",
          "widgets/maintenance.js",
          "widgets/freshness.js",
          "widgets/load-chart.js",
          "widgets/map-layout.js",
          "widgets/map-paint.js",
          "widgets/node-table.js",
          "widgets/pace-table.js",
          "widgets/segment-detail.js",
          "widgets/segment-map.js");

  /** Requiring Trusted Types without allowing a policy disables every way to parse markup. */
  private static final String CONTENT_SECURITY_POLICY =
      String.join(
          "; ",
          "default-src 'none'",
          "script-src 'self'",
          "style-src 'self'",
          "img-src 'self'",
          "connect-src 'self'",
          "base-uri 'none'",
          "form-action 'none'",
          "frame-ancestors 'none'",
          "require-trusted-types-for 'script'",
          "trusted-types 'none'");

  private final Map<String, AdminResponse> byPath = new HashMap<>();

  ConsoleAssets() {
    byPath.put("/", load(CONSOLE + "index.html"));
    FILES.forEach(file -> byPath.put(CONSOLE + file, load(CONSOLE + file)));
    UPLOT_FILES.forEach(file -> byPath.put(CONSOLE + "vendor/" + file, load(UPLOT + file)));
  }

  @Nullable AdminResponse find(String path) {
    return byPath.get(path);
  }

  private static AdminResponse load(String resource) {
    try (InputStream in = ConsoleAssets.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException(resource + " is missing from the class path");
      }
      byte[] content = in.readAllBytes();
      return new AdminResponse(
          200, contentType(resource), new String(content, UTF_8), headers(content));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + resource, e);
    }
  }

  /** Browsers revalidate on every load, so they never mix cached files with an upgraded node's. */
  private static Map<String, String> headers(byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return Map.of(
        "etag",
        "\"" + content.length + "-" + Long.toHexString(checksum.getValue()) + "\"",
        "cache-control",
        "no-cache",
        "content-security-policy",
        CONTENT_SECURITY_POLICY,
        "x-frame-options",
        "DENY");
  }

  private static String contentType(String resource) {
    return switch (resource.substring(resource.lastIndexOf('.'))) {
      case ".html" -> "text/html; charset=utf-8";
      case ".js" -> "text/javascript; charset=utf-8";
      case ".css" -> "text/css; charset=utf-8";
      case ".svg" -> "image/svg+xml";
      default -> throw new IllegalArgumentException("no content type for " + resource);
    };
  }
}
