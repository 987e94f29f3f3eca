package io.starling.node.importing.source;

import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The shards of a Redis Cluster, each known by its slots.
 *
 * @param nodes any of them can tell the present primaries
 */
record ClusterShards(List<Endpoint> nodes, List<BitSet> slots) implements Topology {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  static Topology of(Endpoint seed) throws IOException {
    Map<Endpoint, BitSet> primaries = ask(seed);
    if (primaries.values().stream().mapToInt(BitSet::cardinality).sum() != HashSlot.COUNT) {
      throw new IOException("some slots of the cluster have no primary");
    }
    ClusterShards shards =
        new ClusterShards(
            Stream.concat(Stream.of(seed), primaries.keySet().stream()).distinct().toList(),
            List.copyOf(primaries.values()));
    shards.requireUnchanged();
    return shards;
  }

  @Override
  public int shardCount() {
    return slots.size();
  }

  @Override
  public Endpoint locate(int shard) throws IOException {
    return primaries().entrySet().stream()
        .filter(primary -> primary.getValue().equals(slots.get(shard)))
        .findFirst()
        .orElseThrow(() -> new ImportStoppedException(RESHARDED))
        .getKey();
  }

  /**
   * Only the two nodes of a migration show it, as {@code [slot->-node]} and {@code [slot-<-node]}.
   */
  @Override
  public void requireUnchanged() throws IOException {
    for (int shard = 0; shard < slots.size(); shard++) {
      Endpoint primary = locate(shard);
      try (RespClient client = RespClient.connect(primary, TIMEOUT)) {
        if (!RespClient.text(client.call("CLUSTER", "INFO")).contains("cluster_state:ok")) {
          throw new IOException(primary + " reports that the source cluster is down");
        }
        String table = RespClient.text(client.call("CLUSTER", "NODES"));
        if (table.contains("->-")
            || table.contains("-<-")
            || !slots.get(shard).equals(ask(primary).get(primary))) {
          throw new ImportStoppedException(RESHARDED);
        }
      }
    }
  }

  private Map<Endpoint, BitSet> primaries() throws IOException {
    String problem = "";
    for (Endpoint node : nodes) {
      try {
        return ask(node);
      } catch (IOException e) {
        problem = e.getMessage();
      }
    }
    throw new IOException("no node of the source cluster answers: " + problem);
  }

  private static Map<Endpoint, BitSet> ask(Endpoint node) throws IOException {
    Map<Endpoint, BitSet> primaries = new LinkedHashMap<>();
    try (RespClient client = RespClient.connect(node, TIMEOUT)) {
      for (Reply each : RespClient.items(client.call("CLUSTER", "SLOTS"))) {
        List<Reply> range = RespClient.items(each);
        List<Reply> primary = RespClient.items(range.get(2));
        String host = RespClient.text(primary.get(0));
        primaries
            .computeIfAbsent(
                node.at(
                    new HostAndPort(
                        host.isEmpty() ? node.address().host() : host, number(primary.get(1)))),
                _ -> new BitSet())
            .set(
                number(range.get(0)), Objects.checkIndex(number(range.get(1)), HashSlot.COUNT) + 1);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      throw new IOException(node + " gave a malformed reply to CLUSTER SLOTS", malformed);
    }
    return primaries;
  }

  private static int number(Reply reply) {
    return Integer.parseInt(RespClient.text(reply));
  }
}
