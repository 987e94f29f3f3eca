package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.node.command.table.NestedCommands;
import io.starling.storage.entry.Entry;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands on all elements of large values, on a worker's view. */
class WholeCollectionsAgainstRedisTest {
  /** Tiny pages also make batches and buffers small. */
  @ParameterizedTest
  @CsvSource({"1, 64", "2, 1024"})
  void answersAndStoresAsRedisDoes(long seed, int pageBytes) throws IOException {
    WholeCollections values = new WholeCollections(2_500);
    try (Differential both = new Differential(seed)) {
      both.segment().onWorker().pages().setPageBytes(pageBytes);
      for (List<byte[]> command : values.creation()) {
        both.compare(command, UnaryOperator.identity());
      }
      for (String line : WholeCollections.COMMANDS) {
        List<byte[]> command = values.words(line);
        WireReply reply =
            both.compare(command, answer -> normalise(Words.text(command.getFirst()), answer));
        assertFalse(reply.type() == '-', line);
        if (!NestedCommands.EVALUATOR.resolve(command).is(CommandFlag.READONLY)) {
          compareValue(
              both,
              line.contains(" d") && !line.startsWith("x") ? "d" : Words.text(command.get(1)));
        }
      }
      for (String key : List.of("h", "s", "l", "y", "long", "x")) {
        restoreOnBoth(both, key, both.redis().callTyped(Words.of("dump", key)));
        restoreOnBoth(both, key, both.callStarling(Words.of("dump", key)));
      }
    }
  }

  @Test
  void longStringsAndElementsBehaveAsInRedis() throws IOException {
    String text = "0123456789abcdef".repeat(Entry.VALUE_LENGTH_MAX / 16) + "end";
    try (Differential both = new Differential(2)) {
      both.segment().onWorker();
      for (String line :
          """
          set k #,append k x,setrange k 32767 yz,getrange k 32760 32770,bitop not n k,bitcount n,\
          rpush l a # b,lpos l #,ltrim l 2 2,hset h # v,hstrlen h #,sadd s # a,smove s t #,sdiffstore s t s,\
          zadd z 2 # 1 a,zunionstore z 2 z s,zscore z #,xadd x 1 # v,xrange x - +\
          """
              .split(",", -1)) {
        both.compare(
            Stream.of(line.split(" ", -1))
                .map(word -> word.equals("#") ? text : word)
                .toArray(String[]::new));
      }
    }
  }

  private static void restoreOnBoth(Differential both, String key, WireReply payload)
      throws IOException {
    assertEquals("OK", both.compare("restore", "copy", "0", payload.text(), "replace").text(), key);
    compareValue(both, "copy");
  }

  private static void compareValue(Differential both, String key) throws IOException {
    String type = both.compare("type", key).text();
    List<String> reads =
        switch (type) {
          case "hash" -> List.of("hgetall #");
          case "set" -> List.of("smembers #");
          case "list" -> List.of("lrange # 0 -1");
          case "zset" -> List.of("zrange # 0 -1 withscores", "zscan # 0 count 10000");
          case "stream" -> List.of("xrange # - +", "xinfo groups #");
          default -> List.of();
        };
    for (String read : reads) {
      List<byte[]> command = Words.of(read.replace("#", key).split(" ", -1));
      both.compare(command, reply -> normalise(Words.text(command.getFirst()), reply));
    }
    both.segment().assertPagesAreCounted(key);
  }

  private static WireReply normalise(String command, WireReply reply) {
    return switch (command) {
      case "hrandfield", "srandmember", "zrandmember" -> reply.shape();
      case "hgetall" -> reply.sorted(2);
      case "zscan" -> reply.items().getLast().sorted(2);
      case "hkeys", "hvals", "smembers", "sinter", "sunion", "sdiff" -> reply.sorted(1);
      default -> reply;
    };
  }
}
