package io.starling.node.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.routing.Levels;
import io.starling.storage.id.FeatureLevel;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class LevelSwitchTest {
  private static final byte[] RESERVED_KEY = HexFormat.of().parseHex("f7c19e00b5fe83d96b");

  @Test
  void aKeyWithTheReservedPrefixKeepsASegmentAtLevelOneUntilItIsDeleted() {
    Ensemble ensemble = finalizedWithAReservedKey(FeatureLevel.STRINGS);
    assertLevel(FeatureLevel.STRINGS, ensemble);
    run(ensemble, "DEL");
    ensemble.pass(1_000);
    assertLevel(FeatureLevel.ELASTIC, ensemble);
  }

  @Test
  void aKeyWithTheReservedPrefixIsNoObstacleAtLevelTwo() {
    Ensemble ensemble = finalizedWithAReservedKey(FeatureLevel.DATA_TYPES);
    assertLevel(FeatureLevel.ELASTIC, ensemble);
    assertEquals(1, ensemble.replica('b').copy().census().reservedKeyCount());
  }

  private static Ensemble finalizedWithAReservedKey(int level) {
    Ensemble ensemble = Ensemble.atLevel(level, "abc");
    ensemble.awaitServing('a');
    run(ensemble, "INCR");
    ensemble.actor('a').context().raiseTargetLevel(FeatureLevel.ELASTIC);
    ensemble.pass(1_000);
    return ensemble;
  }

  private static void run(Ensemble ensemble, String command) {
    ensemble.take('a', List.of(command.getBytes(UTF_8), RESERVED_KEY), Levels.DEFAULT);
    ensemble.settle();
  }

  private static void assertLevel(int level, Ensemble ensemble) {
    "abc"
        .chars()
        .forEach(name ->
            assertEquals(level, ensemble.replica((char) name).configuration().featureLevel()));
  }
}
