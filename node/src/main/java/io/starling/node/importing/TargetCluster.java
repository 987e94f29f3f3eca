package io.starling.node.importing;

import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What a load asks a cluster before it writes. */
public final class TargetCluster {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private TargetCluster() {}

  /** Those of the databases that have keys. */
  public static List<Integer> occupiedDatabases(Endpoint endpoint, Collection<Integer> databases)
      throws IOException {
    List<Integer> occupied = new ArrayList<>();
    try (RespClient client = RespClient.connect(endpoint, TIMEOUT)) {
      for (int database : databases) {
        client.call("SELECT", Integer.toString(database));
        if (!client.call("DBSIZE").equals(Reply.number(0))) {
          occupied.add(database);
        }
      }
    }
    return occupied;
  }

  /** Whether the node makes room at its memory limit by removing keys. */
  public static boolean evicts(Endpoint endpoint) throws IOException {
    try (RespClient client = RespClient.connect(endpoint, TIMEOUT)) {
      return !setting(client, "maxmemory").equals("0")
          && !setting(client, "maxmemory-policy").equals("noeviction");
    }
  }

  /** A user who may not run INFO is taken to be at the latest feature level that the node knows. */
  public static TargetLimits limits(Endpoint endpoint) throws IOException {
    try (RespClient client = RespClient.connect(endpoint, TIMEOUT)) {
      if (setting(client, "large-request-memory").isEmpty()) {
        return TargetLimits.OLDER;
      }
      long valueBytesMax = Long.parseLong(setting(client, "proto-max-bulk-len"));
      client.send("INFO", "starling");
      client.flush();
      boolean older =
          RespClient.text(client.read())
              .lines()
              .anyMatch(line -> line.matches("feature_level:[12]"));
      return older
          ? TargetLimits.OLDER
          : TargetLimits.ofLargeRequests((int) Math.min(valueBytesMax, Integer.MAX_VALUE));
    } catch (NumberFormatException e) {
      throw new IOException(endpoint + " is not a Starling node", e);
    }
  }

  /** Refuses anything but the plain port of a Starling node. */
  public static SegmentLayout layout(Endpoint endpoint) throws IOException {
    try (RespClient client = RespClient.connect(endpoint, TIMEOUT)) {
      SegmentLayout layout = new SegmentLayout(Integer.parseInt(setting(client, "segments")));
      if (field(client.call("HELLO", "2"), "mode").equals("cluster")) {
        throw new IOException(endpoint + " is a cluster port; give the node's plain port");
      }
      // Release 0.2.0 has only the founding layout.
      Reply current = client.call("CONFIG", "GET", "segment-layout");
      return current.equals(Reply.EMPTY_ARRAY)
          ? layout
          : SegmentLayout.ofText(field(current, "segment-layout"));
    } catch (IllegalArgumentException e) {
      throw new IOException(endpoint + " is not a Starling node", e);
    }
  }

  private static String setting(RespClient client, String name) throws IOException {
    return field(client.call("CONFIG", "GET", name), name);
  }

  private static String field(Reply pairs, String name) {
    List<Reply> items = pairs instanceof Reply.Array array ? array.items() : List.of();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      if (RespClient.text(items.get(i)).equals(name)) {
        return RespClient.text(items.get(i + 1));
      }
    }
    return "";
  }
}
