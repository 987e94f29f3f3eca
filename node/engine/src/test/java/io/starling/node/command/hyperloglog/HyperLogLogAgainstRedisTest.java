package io.starling.node.command.hyperloglog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.Differential;
import io.starling.node.command.Words;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HyperLogLogAgainstRedisTest {
  @Test
  void countsAsRedisDoesAndExchangesValuesWithIt() throws IOException {
    Random random = new Random(1);
    try (Differential both = new Differential(0)) {
      for (int step = 0; step < 400; step++) {
        String key = "k" + random.nextInt(3);
        both.compare(
            Stream.concat(
                    Stream.of("pfadd", key),
                    random
                        .ints(random.nextInt(1 + step), 0, 100_000)
                        .mapToObj(i -> "e".repeat(i % 17) + i))
                .toArray(String[]::new));
        both.compare("pfcount", key);
        both.compare("pfcount", "k0", "k1", "none");
        if (step % 10 == 0) {
          both.compare("pfmerge", "union", key);
          both.compare("pfcount", "union");
          String ours = both.callStarling(Words.of("get", key)).text();
          both.segment().evaluate("set", key, both.redis().callTyped(Words.of("get", key)).text());
          both.redis().call("set", key, ours);
        }
      }
      assertEquals("12304", both.compare("strlen", "k0").text(), "it has become dense");
      both.compare("pfadd", "sparse", "a");
      for (String key : List.of("k0", "sparse", "text")) {
        both.compare("append", key, "hello");
        assertEquals('-', both.compare("pfcount", key).type());
      }
    }
  }
}
