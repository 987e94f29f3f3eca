package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.command.RedisProcess;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two connections interleave random transactions, on a node and on a real Redis. */
class TransactionsAgainstRedisIT {
  /** K stands for a key and D for a database. */
  private static final List<String> CONTROL =
      List.of("multi", "multi", "exec", "exec", "exec", "watch K", "watch K K");

  private static final List<String> COMMANDS =
      List.of(
          ("set K D,set K x nx,get K,incr K,del K K,mset K 1 K 2,exists K K,expire K 1000,persist K,"
                  + "rpush K a b,lpop K,lrange K 0 -1,lrem K 0 z,rpoplpush K K,hset K f D,hgetall K,sadd K D,srem K D,zadd K D m,zscore K m,"
                  + "rename K K,move K D,select D,select 16,swapdb D D,flushdb,flushall,dbsize,keys K,ping,ping a b,echo K,publish c m,"
                  + "eval return(#ARGV) 1 K a,client setname K,client getname,config get timeout,unwatch,discard,nonsense,get,exec now,reset,hello 3")
              .split(","));
  private static final List<String> BLOCKING =
      List.of("blpop K K 0", "blmove K K left right 0", "bzpopmin K 0", "blmpop 0 1 K left");

  @TempDir private Path data;

  @Test
  void repliesEqualThoseOfRedis() throws Exception {
    Optional<Path> program = RedisProcess.program();
    assumeTrue(program.isPresent(), "there is no redis-server to compare with");
    try (RedisProcess redis = RedisProcess.start(program.get());
        RealNode node = RealNode.found(data, Map.of(Setting.SEGMENTS, "1"))) {
      node.await(StatusReport::ready);
      try (LineClient watcher = new LineClient(node.port());
          LineClient writer = new LineClient(node.port())) {
        watcher.call("watch k");
        writer.call("multi", "set k 1", "flushall", "exec");
        assertEquals("0", watcher.call("multi", "set k 2", "exec", "exists k"));
      }
      for (long seed = 0; seed < Long.getLong("transaction.seeds", 6); seed++) {
        try (Twin first = new Twin(redis.port(), node.port());
            Twin second = new Twin(redis.port(), node.port())) {
          compare(seed, List.of(first, second));
        }
      }
    }
  }

  private static void compare(long seed, List<Twin> twins) throws IOException {
    Random random = new Random(seed);
    List<String> log = new ArrayList<>();
    for (int step = 0; step < 1_000; step++) {
      int who = random.nextInt(2);
      Twin twin = twins.get(who);
      int kind = random.nextInt(12);
      List<String> templates =
          kind < 4 ? CONTROL : kind == 4 && twin.queueing ? BLOCKING : COMMANDS;
      String line =
          Pattern.compile("[KD]")
              .matcher(templates.get(random.nextInt(templates.size())))
              .replaceAll(found ->
                  found.group().equals("K") ? "k" + random.nextInt(3) : "" + random.nextInt(2));
      log.add(who + ": " + line);
      twin.compare(
          line,
          () -> "seed " + seed + " after " + log.subList(Math.max(0, log.size() - 40), log.size()));
    }
  }

  private static final class Twin implements AutoCloseable {
    private final LineClient redis;
    private final LineClient node;
    private boolean queueing;

    Twin(int redisPort, int nodePort) throws IOException {
      redis = new LineClient(redisPort);
      node = new LineClient(nodePort);
    }

    void compare(String line, Supplier<String> context) throws IOException {
      if (!line.startsWith("hello")) {
        redis.send(line);
        node.send(line);
        assertEquals(redis.readTyped(), node.readTyped(), context);
        queueing = line.equals("multi") || (queueing && !line.matches("exec.*|discard|reset"));
      } else if (!queueing) {
        redis.call(line);
        node.call(line);
      }
    }

    @Override
    public void close() throws IOException {
      redis.close();
      node.close();
    }
  }
}
