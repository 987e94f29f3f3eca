package io.starling.node.importing.live;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.remote.RespClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {

  @ParameterizedTest
  @CsvSource({
    "ZUNIONSTORE to 2 a b aggregate count, option AGGREGATE COUNT",
    "GEOSEARCHSTORE to from BYPOLYGON 3 0 0 0 1 1 1, option BYPOLYGON",
    "XADD s ACKED MAXLEN = 5 1-1 f v, option ACKED",
    "XTRIM s MAXLEN = 5 DELREF, option DELREF",
    "XADD s 1-1 ACKED v, its error"
  })
  void aRefusalNamesTheOptionThatStarlingLacks(String command, String reason) {
    assertTrue(
        Translation.reason(RespClient.words(command.split(" ", -1)), "its error").endsWith(reason));
  }
}
