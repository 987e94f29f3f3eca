package io.starling.node.importing.source;

import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A server's reply to INFO. */
public record ServerInfo(String text) {
  public static ServerInfo ask(RespClient server, String section) throws IOException {
    return new ServerInfo(RespClient.text(server.call("INFO", section)));
  }

  /** Empty if it is missing. */
  public String field(String name) {
    return text.lines()
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  boolean isSentinel() {
    return field("redis_mode").equals("sentinel") || field("server_mode").equals("sentinel");
  }

  /** Database 0, and the others that have keys. */
  List<Integer> databases() {
    return Stream.concat(
            Stream.of(0),
            Pattern.compile("(?m)^db(\\d{1,9}):")
                .matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1))))
        .distinct()
        .toList();
  }
}
