package io.starling.chaos.benchmark.stage;

import io.starling.chaos.harness.process.HostCommand;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An installed Redis or Valkey.
 *
 * @param name taken from its output, because Valkey's packages also install {@code redis-server}
 */
public record RedisProduct(String name, String version, String executable) {
  private static final Pattern VERSION = Pattern.compile(" v=(\\d{1,3}\\.[\\d.]+)");

  static RedisProduct of(String executable) throws IOException {
    return parse(executable, HostCommand.run(executable, "--version"));
  }

  static RedisProduct parse(String executable, String printed) throws IOException {
    Matcher version = VERSION.matcher(printed);
    if (!version.find()) {
      throw new IOException(executable + " is neither Redis nor Valkey");
    }
    return new RedisProduct(
        printed.contains("Redis server") ? "Redis" : "Valkey", version.group(1), executable);
  }

  int majorVersion() {
    return Integer.parseInt(version.substring(0, version.indexOf('.')));
  }

  /** Whether this is Valkey 9 or later, which the published results compare with. */
  public boolean isReference() {
    return name.equals("Valkey") && majorVersion() >= 9;
  }

  @Override
  public String toString() {
    return name + " " + version;
  }
}
