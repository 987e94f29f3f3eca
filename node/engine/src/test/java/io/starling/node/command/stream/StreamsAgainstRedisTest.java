package io.starling.node.command.stream;

import io.starling.node.command.CommandServices;
import io.starling.node.command.CommandTemplates;
import io.starling.node.command.Differential;
import io.starling.node.command.EncodingParameter;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamsAgainstRedisTest {
  private static final String COMMANDS =
      """
      xadd K NEW a V b V
      xadd K NEW a V b V
      xadd K NEW a V b V
      xadd K NEW V V [c V]
      xadd K [nomkstream] maxlen [~|=] 40|60 [limit N] NEW|I a V
      xtrim K maxlen [~] 25|50 [limit N]
      xtrim K minid [=] OLD
      xlen K
      xrange|xrevrange K B|- B|+ [count N]
      xread [count N] streams K K|none I|I|$ I|I|>
      xgroup create K G I|$|0 [mkstream] [entriesread N]
      xgroup setid K g0|none I|$|-|+ [entriesread N]
      xgroup destroy K g0|none|none
      xgroup createconsumer|delconsumer K G C
      xreadgroup group G C [count N] [noack] streams K >
      xreadgroup group G C count N streams K K >|I >|0
      xack K G I I I
      xpending K G
      xpending K G [idle 0|999999] B|- B|+ N [C]
      xclaim K G C 0|999999 I I [idle|time 5000000] [retrycount N] [force] [justid] [lastid I]
      xautoclaim K G C 0|999999 B|- [count N] [justid]
      xinfo stream K [full] [count N]
      xinfo groups K
      xinfo consumers K G
      xsetid K I [entriesadded 3|500] [maxdeletedid I|OLD]
      """;

  private final Random random = new Random();
  private int millis;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void answersAsRedisDoes(long seed) throws IOException {
    random.setSeed(seed);
    try (Differential both = new Differential(seed)) {
      useRunsOfFour(both);
      both.compare("set", "string", "x");
      for (int round = 0; round < 6; round++) {
        // Redis compares MINID with deleted entries too, so the two are not mixed.
        String templates =
            round % 2 == 0
                ? COMMANDS + "xtrim K minid ~ OLD [limit N]"
                : COMMANDS.replace("xtrim K minid [=] OLD", "xdel K I I I");
        CommandTemplates commands = new CommandTemplates(templates, random, this::fill);
        both.compare("del", "k0", "k1", "", "0", "-1", "nan", "(", "99999999999999999999");
        millis = 200;
        for (int i = 0; i < 1_500; i++) {
          both.compare(commands.next(), StreamsAgainstRedisTest::normalise);
        }
      }
    }
  }

  private static void useRunsOfFour(Differential both) throws IOException {
    both.redis().callTyped(Words.of("config", "set", "stream-node-max-entries", "4"));
    both.segment()
        .use(
            new CommandServices() {
              @Override
              public long encoding(EncodingParameter parameter) {
                return parameter == EncodingParameter.STREAM_NODE_MAX_ENTRIES
                    ? 4
                    : parameter.defaultValue();
              }
            });
  }

  /** Drops times, and the one figure that describes Redis' own data structure. */
  private static WireReply normalise(WireReply reply) {
    List<WireReply> items = reply.items();
    List<WireReply> kept = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      // Redis 7.2 added these fields, and reworded the error below.
      if (List.of("inactive", "active-time").contains(items.get(i).text())) {
        i++;
        continue;
      }
      boolean isNamed =
          i > 0
              && List.of("idle", "seen-time", "radix-tree-nodes").contains(items.get(i - 1).text());
      boolean isDeliveryTime =
          i == items.size() - 2 && items.get(i).type() == ':' && items.getLast().type() == ':';
      if (!isNamed && !isDeliveryTime) {
        kept.add(normalise(items.get(i)));
      }
    }
    return new WireReply(
        reply.type(), reply.text().replaceFirst("^(ERR Unbalanced) .*", "$1"), kept);
  }

  private String fill(String word) {
    return switch (word) {
      case "K" -> "k" + random.nextInt(2);
      case "G" -> "g" + random.nextInt(3);
      case "C" -> "c".repeat(15 * random.nextInt(4));
      case "N" -> String.valueOf(random.nextInt(-2, 9));
      case "V" ->
          List.of("", "0", "-", "v".repeat(40), "9".repeat(16)).get(random.nextInt(5))
              + random.nextInt(200);
      case "NEW" -> {
        millis += random.nextInt(2);
        yield millis + "-*";
      }
      case "I" -> (millis - random.nextInt(20)) + List.of("", "-0", "-1").get(random.nextInt(3));
      case "OLD" -> String.valueOf(millis - random.nextInt(150));
      case "B" -> (random.nextBoolean() ? "(" : "") + fill("I");
      default -> word;
    };
  }
}
