package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares {@link Glob} with KEYS of a redis-server, if the machine has one. */
class GlobAgainstRedisTest {
  private static final String KEY_BYTES = "ab]^-\\\u00ff";
  private static final String PATTERN_BYTES = KEY_BYTES + "**?[[";
  private static final int KEY_COUNT = 200;
  private static final int PATTERN_COUNT = 5_000;

  /** Returns the values of the matching keys. Each value is its key's number. */
  private static final String MATCHING_NUMBERS =
      "local r = redis.call('keys', ARGV[1])"
          + " for i, key in ipairs(r) do r[i] = tonumber(redis.call('get', key)) end"
          + " table.sort(r) return r";

  private final Random random = new Random(1);

  /** No key is empty, since Redis does not let a run of stars match the empty key. */
  @Test
  void randomPatternsSelectTheSameKeys() throws IOException {
    Optional<Path> program = RedisProcess.program();
    assumeTrue(program.isPresent(), "there is no redis-server to compare with");
    Set<String> distinct = new TreeSet<>();
    while (distinct.size() < KEY_COUNT) {
      distinct.add(draw(KEY_BYTES, random.nextInt(1, 9)));
    }
    List<String> keys = List.copyOf(distinct);
    try (RedisProcess redis = RedisProcess.start(program.get())) {
      for (int i = 0; i < KEY_COUNT; i++) {
        redis.call("SET", keys.get(i), Integer.toString(i));
      }
      int selective = 0;
      for (int i = 0; i < PATTERN_COUNT; i++) {
        String pattern = draw(PATTERN_BYTES, random.nextInt(13));
        List<String> numbers = matchingNumbers(pattern, keys);
        assertEquals(
            redis.call("EVAL", MATCHING_NUMBERS, "0", pattern), numbers.toString(), pattern);
        selective += numbers.isEmpty() || numbers.size() == KEY_COUNT ? 0 : 1;
      }
      assertTrue(selective > PATTERN_COUNT / 5, selective + " patterns selected some keys");
    }
  }

  private static List<String> matchingNumbers(String pattern, List<String> keys) {
    Glob glob = Glob.of(Words.bytes(pattern));
    return IntStream.range(0, keys.size())
        .filter(i -> glob.matches(Words.bytes(keys.get(i))))
        .mapToObj(i -> ":" + i)
        .toList();
  }

  private String draw(String alphabet, int length) {
    return random
        .ints(length, 0, alphabet.length())
        .mapToObj(i -> alphabet.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
