package io.starling.node.command.zset;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SortedSetEffectsTest {
  private final FakeSegment segment = new FakeSegment(0);

  @ParameterizedTest
  @CsvSource({
    "zadd k 3 c,zadd",
    "zadd k 1 a,''",
    "zadd k incr 1 a,zincr",
    "zrem k a b,zrem del",
    "zrem k c,''",
    "zpopmax k,zpopmax",
    "zmpop 1 k min count 9,zpopmin del",
    "zremrangebylex k [a [a,zremrangebylex",
    "zunionstore k 2 k k,zunionstore",
    "zdiffstore k 2 k k,del",
    "zrangestore d k 5 6,''",
    "bzpopmin none 0,block",
    "bzmpop 0 1 none max,block"
  })
  void aCommandReportsWhatItDid(String command, String effects) {
    segment.evaluate("zadd", "k", "1", "a", "2", "b");
    segment.evaluate(command.split(" ", -1));
    assertEquals(
        effects,
        segment.effects().stream()
            .skip(1)
            .map(effect -> effect instanceof Effect.KeyEvent event ? event.name() : "block")
            .collect(Collectors.joining(" ")));
  }
}
