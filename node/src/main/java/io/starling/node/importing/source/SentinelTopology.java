package io.starling.node.importing.source;

import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The primary that a Sentinel names. While the Sentinel cannot be reached, that is the last one.
 */
final class SentinelTopology implements Topology {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Endpoint sentinel;
  private final String name;
  private volatile Endpoint primary;

  private SentinelTopology(Endpoint sentinel, String name, Endpoint primary) {
    this.sentinel = sentinel;
    this.name = name;
    this.primary = primary;
  }

  static Topology of(Endpoint sentinel, @Nullable String wanted, Endpoint credentials)
      throws IOException {
    SortedMap<String, HostAndPort> primaries = ask(sentinel);
    String name = wanted == null && primaries.size() == 1 ? primaries.firstKey() : wanted;
    HostAndPort address = name == null ? null : primaries.get(name);
    if (name == null || address == null) {
      throw new IOException(
          "the Sentinel monitors " + primaries.keySet() + "; choose one with --sentinel-name");
    }
    return new SentinelTopology(sentinel, name, credentials.at(address));
  }

  @Override
  public Endpoint locate(int shard) {
    Endpoint last = primary;
    try {
      primary = last.at(ask(sentinel).getOrDefault(name, last.address()));
      return primary;
    } catch (IOException unreachable) {
      return last;
    }
  }

  /** A Sentinel that is cut off together with an old primary would still name that. */
  @Override
  public void requireUnchanged() throws IOException {
    try (RespClient client = RespClient.connect(sentinel, TIMEOUT)) {
      client.call("SENTINEL", "CKQUORUM", name);
    }
    if (!primary.address().equals(ask(sentinel).get(name))) {
      throw new IOException("the Sentinel has just named another primary");
    }
  }

  private static SortedMap<String, HostAndPort> ask(Endpoint sentinel) throws IOException {
    SortedMap<String, HostAndPort> primaries = new TreeMap<>();
    try (RespClient client = RespClient.connect(sentinel, TIMEOUT)) {
      for (Reply primary : RespClient.items(client.call("SENTINEL", "MASTERS"))) {
        List<Reply> pairs = RespClient.items(primary);
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
          fields.put(RespClient.text(pairs.get(i)), RespClient.text(pairs.get(i + 1)));
        }
        primaries.put(
            fields.getOrDefault("name", ""),
            new HostAndPort(
                fields.getOrDefault("ip", ""), Integer.parseInt(fields.getOrDefault("port", ""))));
      }
    } catch (IllegalArgumentException malformed) {
      throw new IOException("the Sentinel names an invalid address", malformed);
    }
    return primaries;
  }
}
