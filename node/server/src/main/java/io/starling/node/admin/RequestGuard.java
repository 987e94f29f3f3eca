package io.starling.node.admin;

import io.netty.util.NetUtil;
import io.starling.node.admin.AdminRequest.Headers;
import io.starling.node.settings.SecuritySettings.AdminAuth;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who is let in.
 *
 * <ul>
 *   <li>The host that a client believes to ask must be an address, {@code localhost} or this node's
 *       own name: a page whose name was made to point here (DNS rebinding) says its own name.
 *       Probes, metrics, service discovery and scaling advice are exempt: monitors use service
 *       names, or send no Host header.
 *   <li>A request on behalf of a page of another origin is refused.
 *   <li>A change needs the shared secret, unless its source is exempt; and a content type that no
 *       page can send without asking first.
 * </ul>
 */
final class RequestGuard {
  private static final String SCHEME = "Bearer ";
  private static final List<String> MONITORING_PATHS =
      List.of("/healthz", "/readyz", "/metrics", "/api/targets", "/api/scale");

  private final List<String> names;
  private final Supplier<List<String>> secrets;
  private final AdminAuth adminAuth;

  /**
   * @param names the host names of this node
   * @param secrets those that are accepted at each moment
   */
  RequestGuard(List<String> names, Supplier<List<String>> secrets, AdminAuth adminAuth) {
    this.names = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    this.secrets = secrets;
    this.adminAuth = adminAuth;
  }

  /** The refusal of a request; empty: it is let in. */
  Optional<AdminResponse> refusal(AdminRequest request) {
    Headers headers = request.headers();
    boolean monitoring = request.reads() && MONITORING_PATHS.contains(request.path());
    if (!monitoring && (headers.host() == null || !known(hostOf(headers.host())))) {
      return refuse(
          421,
          "unknown host name: use an IP address or one of "
              + names
              + ", or add the name to --admin-hosts");
    }
    if (headers.origin() != null && !sameOrigin(headers.origin(), headers.host())) {
      return refuse(403, "cross-origin requests are not allowed");
    }
    return request.reads() ? Optional.empty() : refusalOfChange(headers);
  }

  private Optional<AdminResponse> refusalOfChange(Headers headers) {
    if (headers.contentType() == null || !headers.contentType().startsWith("application/json")) {
      return refuse(415, "send JSON, with content type application/json");
    }
    if (isExempt(headers.source()) || authorized(headers.authorization())) {
      return Optional.empty();
    }
    return refuse(
        401,
        headers.authorization() == null
            ? "this needs the shared secret: --secret-file FILE, STARLING_SECRET_FILE, or Authorization: Bearer SECRET"
            : "wrong shared secret: check --secret-file FILE");
  }

  /** A node without a secret listens on loopback only, and its callers have nothing to show. */
  private boolean isExempt(RequestSource source) {
    return switch (source) {
      case DIRECT -> adminAuth == AdminAuth.REMOTE;
      case OTHER_LOOPBACK -> secrets.get().isEmpty();
      case REMOTE -> false;
    };
  }

  private boolean authorized(@Nullable String authorization) {
    if (authorization == null || !authorization.startsWith(SCHEME)) {
      return false;
    }
    byte[] shown = authorization.substring(SCHEME.length()).getBytes(StandardCharsets.UTF_8);
    return secrets.get().stream()
        .anyMatch(secret -> MessageDigest.isEqual(shown, secret.getBytes(StandardCharsets.UTF_8)));
  }

  private boolean known(String host) {
    return host.equals("localhost")
        || names.contains(host)
        || NetUtil.isValidIpV4Address(host)
        || NetUtil.isValidIpV6Address(host);
  }

  private static boolean sameOrigin(String origin, @Nullable String host) {
    int scheme = origin.indexOf("://");
    return scheme >= 0 && origin.substring(scheme + 3).equalsIgnoreCase(host);
  }

  /** The host of a Host header in lower case, without port, an IPv6 address without brackets. */
  private static String hostOf(String header) {
    String host = header.toLowerCase(Locale.ROOT);
    if (host.startsWith("[")) {
      return host.substring(1, Math.max(1, host.indexOf(']')));
    }
    int colon = host.lastIndexOf(':');
    return colon >= 0 ? host.substring(0, colon) : host;
  }

  private static Optional<AdminResponse> refuse(int status, String text) {
    return Optional.of(AdminResponse.text(status, text));
  }
}
