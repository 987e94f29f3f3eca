package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random calls of the commands that Redis 7.0 lacks. Of the forms below, one part of each {@code
 * (a|b)} is drawn.
 */
class NewerCommandsAgainstValkeyTest {
  private static final Pattern CHOICE = Pattern.compile("\\(([^()]*)\\)");

  private static final String OF_VALKEY =
      """
      hset (h|g) (a|b|c) (1|x) (a|d) 2
      (hdel|hget|hexists|hstrlen) (h|g) (a|b|c)
      (hincrby|hsetnx) (h|g) (a|b|c) 1
      (hlen|exists|type|del) (h|g|s|t)
      (hexpireat|hpexpireat) (h|g|s) (0|-1|x|9000000000400|9000000005600) (||nx|xx|gt|lt|xx gt|nx gt) fields (1 a|2 b c|2 a a|2 a)
      (hexpire|hpexpire) (h|g) (0|-1|9223372036854775807) fields 1 (a|b)
      (hexpiretime|hpexpiretime|hpersist|hgetdel) (h|g|s) fields (1 a|3 a b c|2 d d|2 a|x a)
      (httl|hpttl) (h|g|s) fields 1 absent
      hgetex (h|g|s) (|persist|pxat 9000000001000|exat 9000000002|ex 0|px -1|keepttl) fields (1 a|2 b c|2 a a|0 a)
      hsetex (h|g|s) (|||nx|xx) (||fnx|fxx|fnx fxx) (|keepttl|pxat 9000000003000|px 0|ex x|persist) fields (1 a 1|2 b 2 c 3|2 a 1)
      hscan (h|g|s) 0 match (a|b) (|novalues|noscores)
      set (s|t) (1|2) (|ifeq 1|ifeq 2|ifeq|nx ifeq 1) (|get) (|keepttl|pxat 9000000000000)
      delifeq (s|t|h) (1|2)
      msetex (2 s 1 t 2|1 s 2|0 s 1|3 s 1) (|nx|xx|nx xx) (|keepttl|pxat 9000000007000|ex 0)
      (get|pexpiretime) (s|t)
      zadd z (1|2|3.5) (a|b|c)
      (zrank|zrevrank) (z|s|none) (a|b|d) (|withscore|withscores|withscore x)
      zscan z 0 match a (noscores|novalues)
      xadd x (1|2|3|4|5|6)-* f v
      (xtrim x maxlen (0|1)|del x)
      xread (|count 2) streams x none + +
      """;

  /**
   * Also XREAD with {@code +} after the last entry was deleted, for which Valkey 9.1 finds nothing.
   */
  private static final String OF_REDIS =
      """
      xadd x 1-* f v
      xadd x 1-* f v
      (xgroup create x (g|h) 0|xgroup create x (g|h) 0|xgroup destroy x h|del x)
      xreadgroup group (g|h) c count (1|3) streams x >
      (xdelex x|xackdel x g|xackdel x h) (|keepref|delref|acked) ids 2 1-(0|1|2|3) 1-(1|4|5)
      xpending x (g|h)
      xrange x - +
      xread streams x +
      set (a|b|c) (foo|barbaz|7|QQ)
      bitop (diff|diff1|andor|one) d (a|a b|b a c|none a|a b c a)
      get d
      """;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void answersAsValkey9(long seed) throws IOException {
    play(RedisProcess.valkey9(), OF_VALKEY, seed);
  }

  @Test
  void answersAsRedis8WhereValkeyLacksTheCommand() throws IOException {
    play(RedisProcess.redis8(), OF_REDIS, 1);
  }

  private static void play(Path server, String text, long seed) throws IOException {
    List<String> forms = text.lines().toList();
    Random random = new Random(seed);
    try (Differential both = new Differential(RedisProcess.start(server), seed)) {
      both.segment().setFeatureLevel(FeatureLevel.LATEST);
      for (int step = 0; step < 6_000; step++) {
        String call = forms.get(random.nextInt(forms.size()));
        while (call.contains("(")) {
          call =
              CHOICE
                  .matcher(call)
                  .replaceAll(choice -> draw(choice.group(1).split("\\|", -1), random));
        }
        both.compare(
            Words.of(call.strip().split(" +", -1)), NewerCommandsAgainstValkeyTest::withoutWording);
      }
    }
  }

  private static String draw(String[] parts, Random random) {
    return parts[random.nextInt(parts.length)];
  }

  private static WireReply withoutWording(WireReply reply) {
    return reply.type() == '-'
        ? new WireReply('-', reply.text().split(" ", 2)[0], List.of())
        : reply;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 600})
  void deadlinesOfFieldsTravelInPayloads(int fields) throws IOException {
    try (Differential valkey = new Differential(RedisProcess.start(RedisProcess.valkey9()), 2);
        Differential redis = new Differential(RedisProcess.start(RedisProcess.redis8()), 2)) {
      for (Differential both : List.of(valkey, redis)) {
        both.segment().setFeatureLevel(FeatureLevel.LATEST);
        both.redis().call("hset", "h", "kept", "v");
        for (int i = 0; i < fields; i++) {
          both.redis()
              .call("hsetex", "h", "pxat", "9000000000" + (999 - i), "fields", "1", "f" + i, "v");
        }
        both.callStarling(
            Words.of("restore", "h", "0", both.redis().callTyped(Words.of("dump", "h")).text()));
        both.compare("hpexpiretime", "h", "fields", "3", "kept", "f0", "f2");
      }
      assertEquals(
          "+OK",
          redis
              .redis()
              .call(
                  "restore",
                  "h",
                  "0",
                  valkey.callStarling(Words.of("dump", "h")).text(),
                  "replace"));
      redis.compare("hpexpiretime", "h", "fields", "3", "kept", "f0", "f2");
      redis.compare("hlen", "h");
    }
  }
}
