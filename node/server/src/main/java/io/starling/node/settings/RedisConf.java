package io.starling.node.settings;

import io.starling.node.input.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains how to convert a redis.conf. It is not loaded, because ignoring a directive such as
 * {@code user} or {@code rename-command} would silently drop a protection.
 */
final class RedisConf {
  private static final Pattern DIRECTIVE =
      Pattern.compile("([A-Za-z][A-Za-z0-9-]*+)\\s++([^=:].*)");
  private static final Map<String, Setting> RENAMED =
      Map.of(
          "dir",
          Setting.DATA,
          "requirepass",
          Setting.PASSWORD,
          "appendfsync",
          Setting.DURABILITY,
          "tls-port",
          Setting.PORT,
          "tls-cert-file",
          Setting.TLS_CERT,
          "tls-key-file",
          Setting.TLS_KEY,
          "tls-ca-cert-file",
          Setting.TLS_CLIENT_CA,
          "cluster-announce-ip",
          Setting.ADVERTISE);
  private static final Set<String> SAME =
      Set.of(
          "bind",
          "port",
          "maxmemory",
          "maxmemory-policy",
          "maxclients",
          "timeout",
          "notify-keyspace-events",
          "slowlog-log-slower-than",
          "slowlog-max-len",
          "latency-monitor-threshold",
          "latency-tracking",
          "latency-tracking-info-percentiles",
          "client-query-buffer-limit",
          "proto-max-bulk-len");
  private static final Set<String> COMMON =
      Set.of(
          "appendonly",
          "save",
          "daemonize",
          "protected-mode",
          "masterauth",
          "include",
          "user",
          "cluster-enabled");

  private RedisConf() {}

  /** The setting that replaces a Redis directive. */
  static Optional<Setting> equivalent(String directive) {
    return SAME.contains(directive)
        ? Setting.named(directive)
        : Optional.ofNullable(RENAMED.get(directive));
  }

  /** The advice for a file that consists of Redis directives; empty for any other file. */
  static Optional<String> advice(List<String> lines) {
    Map<String, String> directives = new LinkedHashMap<>();
    for (String line : lines.stream().map(TextFile::trim).toList()) {
      Matcher directive = DIRECTIVE.matcher(line);
      if (directive.matches()) {
        directives.put(
            directive.group(1).toLowerCase(Locale.ROOT), SettingLine.value(directive.group(2)));
      } else if (!SettingLine.isIgnored(line)) {
        return Optional.empty();
      }
    }
    boolean isOfRedis =
        directives.keySet().stream()
            .anyMatch(name -> COMMON.contains(name) || equivalent(name).isPresent());
    return isOfRedis
        ? Optional.of(new RedisConversion(directives, RedisConf::equivalent).text())
        : Optional.empty();
  }
}
