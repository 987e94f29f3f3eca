package io.starling.node.admin;

import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is sent back.
 *
 * @param status of HTTP
 * @param contentType of the body
 * @param body never with a secret in it
 * @param headers by lower-case name; they replace the server's defaults
 */
record AdminResponse(int status, String contentType, String body, Map<String, String> headers) {
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String JSON = "application/json";

  static AdminResponse text(int status, String body) {
    return new AdminResponse(status, TEXT, body + "\n", Map.of());
  }

  static AdminResponse json(String body) {
    return new AdminResponse(200, JSON, body, Map.of());
  }

  static AdminResponse metrics(String body) {
    return new AdminResponse(200, "text/plain; version=0.0.4; charset=utf-8", body, Map.of());
  }

  static AdminResponse wrongVerb(String allow) {
    return new AdminResponse(
        405, TEXT, "method not allowed; use " + allow + "\n", Map.of("allow", allow));
  }

  /** Whether an {@code If-None-Match} header matches, by the weak comparison of RFC 9110. */
  boolean matches(@Nullable String ifNoneMatch) {
    String etag = headers.get("etag");
    return etag != null
        && ifNoneMatch != null
        && Arrays.stream(ifNoneMatch.split(",", -1))
            .map(String::strip)
            .anyMatch(tag -> tag.equals(etag) || tag.equals("W/" + etag) || tag.equals("*"));
  }
}
