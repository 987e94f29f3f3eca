package io.starling.node.command.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.starling.node.command.Differential;
import io.starling.node.command.RedisProcess;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DumpAgainstRedisTest {
  @ParameterizedTest
  @ValueSource(ints = {4, 60, 600})
  void valuesSurviveTheWayFromRedisAndBack(int size) throws IOException {
    try (Differential both = new Differential(0)) {
      RedisProcess redis = both.redis();
      assertEquals("+OK", redis.call("config", "set", "sanitize-dump-payload", "yes"));
      for (String line : Samples.commands(size)) {
        assertFalse(redis.call(Words.parse(line)).startsWith("-"), line);
      }
      for (String key : Samples.READS.keySet()) {
        List<byte[]> read = Words.parse(Samples.READS.get(key));
        String expected = withoutLayout(redis.call(read));
        byte[] payload = Words.parse(redis.call("dump", key)).getFirst();
        assertEquals(
            Reply.OK, CommandTable.evaluate(both.segment(), Samples.restore(key, payload)), key);
        assertEquals(
            expected, withoutLayout(Words.show(CommandTable.evaluate(both.segment(), read))), key);
        assertEquals(
            "+OK", redis.call(Samples.restore(key, Samples.dump(both.segment(), key))), key);
        assertEquals(expected, withoutLayout(redis.call(read)), key);
      }
      both.compare("hlen", "hash");
      both.compare("xrevrange", "stream", "+", "-");
    }
  }

  @Test
  void optionsWorkAsInRedis() throws IOException {
    String payload = Words.quote(Samples.payload(Samples.hex("00 0161")));
    try (Differential both = new Differential(0)) {
      for (String rest :
          List.of(
              "0 P",
              "0 P",
              "x x",
              "0 x replace",
              "-1 P replace",
              "x P replace",
              "0 P nonsense",
              "0 P idletime",
              "0 P idletime -1",
              "0 P freq 256",
              "0 P freq 1 idletime 1",
              "0 P idletime 1 freq 1",
              "99999999999999 P absttl replace freq 3",
              "0 P replace idletime 5",
              "1 x absttl replace",
              "1 P absttl replace",
              "1 P absttl")) {
        both.compare(
            Words.parse("restore k " + rest.replace("P", payload)), UnaryOperator.identity());
        both.compare("pexpiretime", "k");
        both.compare("dump", "k");
      }
    }
  }

  /** Also without the field that Redis 7.2 added. */
  private static String withoutLayout(String reply) {
    return reply
        .replaceAll("radix-tree-\\w+\", :\\d+", "")
        .replaceAll("\"active-time\", :-?\\d+, ", "");
  }
}
