package io.starling.node.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * The settings that stand for the directives of a redis.conf. Each directive is converted,
 * explained in a note, or listed as not converted.
 */
final class RedisConversion {

  private static final String DEFAULT_PORT = "6379";
  private static final List<String> TLS_FILES =
      List.of("tls-cert-file", "tls-key-file", "tls-ca-cert-file");
  private static final List<String> PROTECTIONS =
      List.of(
          "user",
          "aclfile",
          "rename-command",
          "tls-protocols",
          "tls-ciphers",
          "tls-ciphersuites",
          "tls-cluster",
          "tls-replication");

  private final Map<String, String> directives;
  private final Map<Setting, String> converted = new LinkedHashMap<>();
  private final List<String> dropped = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param directives the last value of each, as Redis takes it
   */
  RedisConversion(Map<String, String> directives, Function<String, Optional<Setting>> equivalents) {
    this.directives = directives;
    directives.forEach((name, value) -> {
      Setting setting = equivalents.apply(name).orElse(null);
      if (setting != null && applies(name)) {
        converted.put(setting, convert(setting, value));
      } else if (!isAccountedFor(name)) {
        dropped.add(name);
      }
    });
    notePorts();
    noteAddresses();
    noteProtections();
  }

  String text() {
    StringJoiner text = new StringJoiner(System.lineSeparator());
    text.add(
        "this looks like a redis.conf. Starling reads name = value; the equivalent lines are:");
    converted.forEach((setting, value) -> text.add("  " + setting.settingName() + " = " + value));
    if (!dropped.isEmpty()) {
      text.add("Not converted: " + String.join(", ", dropped));
    }
    notes.forEach(note -> text.add("Note: " + note));
    return text.toString();
  }

  private boolean applies(String name) {
    return switch (name) {
      case "port" -> !usesTls() && !is("port", "0");
      case "tls-ca-cert-file" -> requiresCertificates();
      case "requirepass" -> !is(name, "");
      default -> usesTls() || !(name.equals("tls-port") || TLS_FILES.contains(name));
    };
  }

  private boolean isAccountedFor(String name) {
    return List.of("port", "tls-port", "requirepass").contains(name)
        || (name.equals("tls-auth-clients") && usesTls())
        || (name.equals("cluster-enabled") && is(name, "yes"));
  }

  private boolean usesTls() {
    return !directives.getOrDefault("tls-port", "0").equals("0");
  }

  private boolean requiresCertificates() {
    return usesTls() && !is("tls-auth-clients", "no") && !is("tls-auth-clients", "optional");
  }

  private boolean is(String name, String value) {
    return value.equalsIgnoreCase(directives.get(name));
  }

  private void notePorts() {
    String plain = directives.getOrDefault("port", DEFAULT_PORT);
    if (usesTls() && !plain.equals("0")) {
      notes.add(
          "port %s is lost: with a certificate, all client ports require TLS.".formatted(plain));
    } else if (!usesTls() && plain.equals("0")) {
      notes.add("port 0 is lost: a node always listens on TCP, by default on 127.0.0.1:6379.");
    }
    if (is("cluster-enabled", "yes")) {
      String port = converted.getOrDefault(Setting.PORT, DEFAULT_PORT);
      converted.put(Setting.CLUSTER_PORT, port);
      converted.put(
          Setting.PORT,
          port.equals(DEFAULT_PORT) ? Setting.CLUSTER_PORT.defaultText() : DEFAULT_PORT);
      notes.add(
          "cluster-enabled: cluster clients use cluster-port, and the node opens port as well.");
    }
  }

  private void noteAddresses() {
    String bind = directives.get("bind");
    if (bind == null) {
      notes.add("without bind, a node listens only on 127.0.0.1.");
    } else if (bind.split("\\s+", 2).length > 1) {
      notes.add(
          "bind takes one address, so %s is lost; 0.0.0.0 listens on all."
              .formatted(bind.split("\\s+", 2)[1]));
    }
  }

  private void noteProtections() {
    if (usesTls() && is("tls-auth-clients", "optional")) {
      notes.add(
          "tls-auth-clients optional is lost: certificates are not checked, and tls-client-ca would require them.");
    }
    if (requiresCertificates() && !converted.containsKey(Setting.TLS_CLIENT_CA)) {
      notes.add(
          "clients need no certificate until you set tls-client-ca to a file with their authorities.");
    }
    List<String> lost = dropped.stream().filter(PROTECTIONS::contains).toList();
    if (!lost.isEmpty()) {
      notes.add(
          "the node lacks the protection of %s. Use ACL SETUSER for users and commands, and peer-tls-cert between nodes."
              .formatted(String.join(", ", lost)));
    }
    if (dropped.contains("include")) {
      notes.add("included files were not read.");
    }
  }

  private static String convert(Setting setting, String value) {
    return switch (setting) {
      case PASSWORD -> "(the value of requirepass, not shown)";
      case DURABILITY -> value.equalsIgnoreCase("always") ? "sync" : "everysec";
      case TIMEOUT -> value.matches("\\d+") ? value + "s" : value;
      case BIND -> value.split("\\s", 2)[0].replaceFirst("^-", "").replaceFirst("^\\*$", "0.0.0.0");
      default -> SettingLine.quote(value);
    };
  }
}
