package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.settings.NetworkSettings;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Common commands for a {@link ScratchCluster}, pipelined and not, on both client ports. For one
 * thread.
 */
final class ScratchLoad implements AutoCloseable {
  /** Enough that a segment soon needs a bulk transfer. */
  private static final int KEYS_PER_SEGMENT = 2_500;

  private static final int PIPELINE = 16;

  /** Requests at once: enough to exceed the limits of a loop's turn and of a connection. */
  private static final int BURST = 2_000;

  private static final int ROUNDS_PER_BURST = 50;
  private static final String VALUE = "v".repeat(150);
  private static final Template GET = Template.of("key", "GET");
  private static final Template SET = Template.of("key", "SET", VALUE);
  private static final List<Template> OTHERS =
      List.of(
          Template.of("key", "SET", "short", "EX", "1"),
          Template.of("key", "EXPIRE", "60"),
          Template.of("key", "DEL"),
          Template.of("number", "INCR"),
          Template.of("hash", "HSET", "field", VALUE),
          Template.of("hash", "HGETALL"),
          Template.of("list", "LPUSH", VALUE),
          Template.of("list", "RPOP"),
          Template.of("scores", "ZADD", "1", "member"),
          Template.of("scores", "ZSCORE", "member"));

  private final ScratchCluster cluster;
  private final SplittableRandom random = new SplittableRandom(0);
  private final SegmentLayout layout;
  private final int[] primaries;
  private final int keyCount;

  /** Those of node n are at 2n (plain port) and 2n + 1 (cluster port). */
  private final List<ScratchClient> clients = new ArrayList<>();

  private long answers;

  /** A command whose first argument is a key: the prefix of that, and the encoded rest. */
  private record Template(String prefix, byte[] head, byte[] tail) {
    static Template of(String prefix, String... words) {
      List<String> all = List.of(words);
      return new Template(
          prefix + ":",
          ("*" + (words.length + 1) + "\r\n" + ScratchClient.encode(all.subList(0, 1)))
              .getBytes(US_ASCII),
          ScratchClient.encode(all.subList(1, words.length)).getBytes(US_ASCII));
    }
  }

  ScratchLoad(ScratchCluster cluster) {
    this.cluster = cluster;
    this.layout = new SegmentLayout(cluster.segments());
    this.keyCount = KEYS_PER_SEGMENT * cluster.segments();
    this.primaries = new int[cluster.segments()];
  }

  /** Sends some requests and awaits their replies. Returns how many have succeeded so far. */
  long round() throws IOException {
    while (clients.size() < 2 * cluster.size()) {
      NetworkSettings node = cluster.network(clients.size() / 2);
      int port = clients.size() % 2 == 0 ? node.port() : node.clusterPort();
      clients.add(ScratchClient.connect(port, cluster.password()));
    }
    for (int segment = 0; segment < primaries.length; segment++) {
      primaries[segment] = cluster.primaryOf(segment);
    }
    if (random.nextInt(ROUNDS_PER_BURST) == 0) {
      addBurst();
      // What cluster clients ask after a redirect.
      clients.get(2 * random.nextInt(cluster.size()) + 1).add("CLUSTER", "SLOTS");
    } else {
      addPipelines(random.nextBoolean() ? PIPELINE : 1);
    }
    for (ScratchClient client : clients) {
      client.send();
    }
    for (ScratchClient client : clients) {
      answers += client.awaitReplies();
    }
    return answers;
  }

  /** A hot spot: reads and writes of one node's keys, with some that it redirects or forwards. */
  private void addBurst() {
    int node = primaries[random.nextInt(primaries.length)];
    ScratchClient client = clients.get(2 * node + (random.nextInt(4) == 0 ? 0 : 1));
    int writePercent = random.nextBoolean() ? 10 : 90;
    int keys = random.nextBoolean() ? BURST : keyCount;
    for (int added = 0; added < BURST; ) {
      Template command = random.nextInt(100) < writePercent ? SET : GET;
      byte[] key = (command.prefix() + random.nextInt(keys)).getBytes(US_ASCII);
      if (primaries[layout.segmentOfKey(key)] == node || random.nextInt(100) == 0) {
        client.add(command.head(), key, command.tail());
        added++;
      }
    }
  }

  private void addPipelines(int depth) {
    for (int node = 0; node < cluster.size(); node++) {
      Template command = nextCommand();
      boolean mixed = random.nextInt(4) == 0;
      for (int i = 0; i < depth; i++) {
        byte[] key = (command.prefix() + random.nextInt(keyCount)).getBytes(US_ASCII);
        int primary = primaries[layout.segmentOfKey(key)];
        clients.get(2 * node).add(command.head(), key, command.tail());
        clients.get(2 * primary + 1).add(command.head(), key, command.tail());
        command = mixed ? nextCommand() : command;
      }
    }
  }

  private Template nextCommand() {
    int percent = random.nextInt(100);
    if (percent < 10) {
      return OTHERS.get(random.nextInt(OTHERS.size()));
    }
    return percent < 55 ? GET : SET;
  }

  @Override
  public void close() throws IOException {
    for (ScratchClient client : clients) {
      client.close();
    }
  }
}
