package io.starling.node.command.element;

import io.starling.node.command.Differential;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random commands on hashes, lists and sets. In a template, capitals stand for random arguments.
 */
class CollectionsAgainstRedisTest {
  private static final String LISTS =
      """
      lpush K E E E E E E E E E,rpush K E E E E E E E E E,lpush K E,rpush K E E,lpushx K E,\
      rpushx K E E,lpop K,rpop K,lpop K N,rpop K N,lmpop 2 K K D,lmpop 1 K D count N,lmove K K D D,\
      rpoplpush K K,lset K N E,linsert K before E E,linsert K after E E,lrem K N E,ltrim K 1 -2,\
      llen K,lindex K N,lrange K N N,lrange K 0 -1,lpos K E,lpos K E rank N count N,\
      lpos K E maxlen N count 0\
      """;
  private static final String HASHES =
      """
      hset K E E E E E E,hmset K E N,hsetnx K E E,hdel K E E E,hincrby K E N,hincrbyfloat K E 1.25,\
      hincrbyfloat K E N,hget K E,hmget K E E,hexists K E,hstrlen K E,hlen K,hkeys K,hvals K,\
      hgetall K,hrandfield K,hrandfield K N,hrandfield K N withvalues\
      """;
  private static final String SETS =
      """
      sadd K E E E E E E E E E,sadd K E,srem K E E E,smove K K E,scard K,sismember K E,\
      smismember K E E,srandmember K,srandmember K N,smembers K,sinter K K,sunion K K K,sdiff K K K,\
      sinterstore d K K,sunionstore K K K,sdiffstore d K K,smembers d,sintercard 2 K K limit N,\
      spop none N\
      """;

  private static final String SUBSEQUENCES =
      "set K E,append K E,append K N,lcs K K,lcs K K len,lcs K K idx minmatchlen N withmatchlen";

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void answersAsRedisDoes(long seed) throws IOException {
    Random random = new Random(seed);
    try (Differential both = new Differential(seed)) {

      for (String family : List.of(LISTS, HASHES, SETS, SUBSEQUENCES)) {
        String[] templates = family.split(",", -1);
        for (int i = 0; i < 4_000; i++) {
          if (i % 2_000 == 0) {
            both.compare("del", "k0", "k1", "k2");
          }
          if (!both.segment().evaluate("type", "string").equals(new Reply.Status("string"))) {
            both.compare("set", "string", "x");
          }
          List<byte[]> command = fill(templates[random.nextInt(templates.length)], random);
          both.compare(command, reply -> normalise(Words.text(command.getFirst()), reply));
        }
      }
    }
  }

  private static WireReply normalise(String command, WireReply reply) {
    return switch (command) {
      case "hrandfield", "srandmember" -> reply.shape();
      case "hgetall" -> reply.sorted(2);
      case "hkeys", "hvals", "smembers", "sinter", "sunion", "sdiff" -> reply.sorted(1);
      default -> reply;
    };
  }

  private static List<byte[]> fill(String template, Random random) {
    List<byte[]> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      int element = random.nextInt(120);
      words.add(
          Words.bytes(
              !words.isEmpty() && random.nextInt(80) == 0
                  ? "string"
                  : switch (word) {
                    case "K" -> "k" + random.nextInt(3);
                    case "E" -> (element % 5 == 0 ? "x".repeat(element) : "") + element;
                    case "N" -> String.valueOf(random.nextInt(-6, 8));
                    case "D" -> random.nextBoolean() ? "left" : "RIGHT";
                    default -> word;
                  }));
    }
    switch (random.nextInt(40)) {
      case 0 -> words.removeLast();
      case 1 -> words.add(Words.bytes("1"));
      default -> {}
    }
    return words;
  }
}
