package io.starling.node.command.string;

import io.starling.node.command.Differential;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StringsAgainstRedisTest {
  private static final List<String> FORMS =
      List.of(
          "SET k v",
          "SET k v GET",
          "SET k n KEEPTTL",
          "GET k",
          "MGET k k",
          "GETSET k v",
          "GETDEL k",
          "GETEX k EX 9999",
          "GETEX k PERSIST",
          "RPUSH k v",
          "DEL k",
          "INCR k",
          "STRLEN k",
          "APPEND k v",
          "SETRANGE k i v",
          "GETRANGE k i i",
          "SETBIT k i b",
          "GETBIT k i",
          "BITCOUNT k",
          "BITCOUNT k i",
          "BITCOUNT k i i",
          "BITCOUNT k i i u",
          "BITPOS k b",
          "BITPOS k b i",
          "BITPOS k b i i u",
          "BITOP o k k",
          "BITOP o k k k k",
          "BITFIELD k OVERFLOW w SET t f n GET t f",
          "BITFIELD k INCRBY t f n OVERFLOW w INCRBY t f n",
          "BITFIELD_RO k GET t f",
          "BITFIELD_RO k SET t f n");

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void answersRandomCommandsAsRedisDoes(long seed) throws IOException {
    Random random = new Random(seed);
    try (Differential both = new Differential(seed)) {
      for (int i = 0; i < 6000; i++) {
        String[] form = FORMS.get(random.nextInt(FORMS.size())).split(" ", -1);
        both.compare(Arrays.stream(form).map(word -> fill(word, random)).toArray(String[]::new));
      }
    }
  }

  private static String fill(String word, Random random) {
    return switch (word) {
      case "k" -> "key" + random.nextInt(4);
      case "v" ->
          oneOf(random, "\0", "\377", "abc").repeat(random.nextInt(1 << random.nextInt(10)));
      case "i" -> "" + random.nextInt(1 << random.nextInt(16)) * (random.nextInt(4) == 0 ? -1 : 1);
      case "n" -> "" + (random.nextLong() >> random.nextInt(1, 64));
      case "b" -> oneOf(random, "0", "1", "0", "1", "2", "x");
      case "u" -> oneOf(random, "BIT", "bit", "BYTE", "x");
      case "o" -> oneOf(random, "AND", "OR", "XOR", "NOT", "x");
      case "w" -> oneOf(random, "WRAP", "SAT", "FAIL", "x");
      case "t" -> oneOf(random, "i", "u") + oneOf(random, "1", "63", "64", "" + random.nextInt(66));
      case "f" -> oneOf(random, "", "#") + random.nextInt(-1, 100);
      default -> word;
    };
  }

  private static String oneOf(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
