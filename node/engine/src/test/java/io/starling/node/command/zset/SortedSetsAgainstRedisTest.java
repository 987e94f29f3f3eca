package io.starling.node.command.zset;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.CommandTemplates;
import io.starling.node.command.Differential;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedSetsAgainstRedisTest {
  private static final String BY_SCORE =
      """
      zadd K S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M S M
      zadd K [nx|xx] [gt|lt] [ch] S M S M S M S M S M S M S M S M S M S M S M S M
      zadd K [NX|xx|gt] [lt] incr S M [S M]
      zincrby K S M
      zrem K M [M M M M M M M M M M M M]
      zcard K
      zscore|zrank|zrevrank K M
      zmscore K M M [M M M M M M M M M]
      zrandmember K [N] [withscores]
      zcount K B B
      zrange K N N [rev] [withscores]
      zrevrange K N N [withscores] [limit N N]
      zrange K B B byscore [rev] [limit N N] [withscores]
      zrangebyscore|zrevrangebyscore K B B [withscores] [limit N N]
      zrangestore d K|d B B byscore [rev] [limit N N]
      zrangestore d K N N [rev]
      zremrangebyrank d N N
      zremrangebyscore d B B
      zpopmin|zpopmax K|d [N]
      zmpop 2 d K min|MAX [count N]
      sadd set M
      zunion|zinter 3 K K|d K|set [weights S S S] [aggregate min|max|sum] [withscores]
      zunionstore|zinterstore d 2 K K|d|set [weights S S] [aggregate min|max|sum]
      zdiff 3 K|set K|d none|set [withscores]
      zdiffstore d 2 K K|set
      zintercard 2 K K|set [limit N]
      zrange d 0 -1 withscores
      zscan d|none 0 [match 1*] count 1000
      """;
  private static final String BY_LEX =
      """
      zlexcount K L L
      zrangebylex|zrevrangebylex K L L [limit N N]
      zrange K L L bylex [rev] [limit N N] [withscores]
      zrangestore d K L L bylex [rev] [limit N N]
      zremrangebylex d L L
      zrange d 0 -1
      """;

  private final Random random = new Random();
  private boolean longMembers;

  @ParameterizedTest
  @ValueSource(longs = {2, 11})
  void answersAsRedisDoes(long seed) throws IOException {
    random.setSeed(seed);
    CommandTemplates commands = new CommandTemplates(BY_SCORE, random, this::fill);
    try (Differential both = new Differential(seed)) {
      for (int round = 0; round < 2; round++) {
        longMembers = round % 2 == 1;
        both.compare("del", "k0", "k1", "set");
        both.compare("set", "string", "x");
        for (int i = 0; i < 1_500; i++) {
          List<byte[]> command = commands.next();
          if (command.size() == 4
              && Words.text(command.getFirst()).endsWith("rank")
              && !Words.text(command.getFirst()).startsWith("zrem")) {
            continue; // The form of Redis 7.2, which is compared with Valkey.
          }
          boolean isRandom = Words.text(command.getFirst()).matches("zrandmember|zscan");
          both.compare(command, reply -> isRandom ? reply.shape() : withoutNegativeZero(reply));
          if (i % 100 == 0) {
            assertScanFindsAll(both);
          }
        }
        both.compare("bzpopmin", "none", "k0", "1");
        both.compare("bzpopmax", "k0", "-1");
        both.compare("bzpopmax", "none", "0.001");
        both.compare("bzmpop", "1", "2", "none", "k1", "max", "count", "2");
      }
    }
  }

  @Test
  void answersAsRedisDoesForRangesOfStrings() throws IOException {
    random.setSeed(3);
    longMembers = true;
    CommandTemplates commands = new CommandTemplates(BY_LEX, random, this::fill);
    try (Differential both = new Differential(3)) {
      both.compare("set", "string", "x");
      for (int i = 0; i < 1_000; i++) {
        both.compare(commands.next(), UnaryOperator.identity());
        both.compare("zadd", fill("K"), "5", member());
      }
      assertScanFindsAll(both);
    }
  }

  private static void assertScanFindsAll(Differential both) throws IOException {
    List<WireReply> members = new ArrayList<>();
    String cursor = "0";
    do {
      List<WireReply> step = both.callStarling(Words.of("zscan", "k0", cursor)).items();
      cursor = step.get(0).text();
      members.addAll(step.get(1).items());
    } while (!cursor.equals("0"));
    WireReply expected =
        both.redis().callTyped(Words.of("zscan", "k0", "0", "count", "9999")).items().get(1);
    assertEquals(expected.sorted(2), new WireReply('*', "", members).sorted(2));
  }

  /** Redis keeps the sign of a stored zero only in large sets, and Starling never does. */
  private static WireReply withoutNegativeZero(WireReply reply) {
    return new WireReply(
        reply.type(),
        reply.text().equals("-0") ? "0" : reply.text(),
        reply.items().stream().map(item -> withoutNegativeZero(item)).toList());
  }

  private String fill(String word) {
    return switch (word) {
      case "K" -> "k" + random.nextInt(2);
      case "M" -> member();
      case "N" -> String.valueOf(random.nextInt(-5, 9));
      case "S" -> score();
      case "B" -> (random.nextBoolean() ? "(" : "") + score();
      case "L" -> List.of("-", "+", "(" + member(), "[" + member()).get(random.nextInt(4));
      default -> word;
    };
  }

  private String member() {
    int number = random.nextInt(250);
    String padding = "\377".repeat(number % 3 == 0 ? number % (longMembers ? 150 : 60) : 0);
    return number % 2 == 0 ? padding + number : number + padding;
  }

  private String score() {
    return switch (random.nextInt(12)) {
      case 0 -> random.nextBoolean() ? "+inf" : "-inf";
      case 1 -> String.valueOf(random.nextGaussian() * Math.pow(10, random.nextInt(-30, 15)));
      case 2, 3 -> String.valueOf(random.nextInt(-500, 500) / 100.0);
      default -> String.valueOf(random.nextInt(-5, 6));
    };
  }
}
