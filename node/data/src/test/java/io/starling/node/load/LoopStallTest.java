package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.chains.ChainSummary;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopStallTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource({"300,1300,false", "301,0,true", "0,1301,true"})
  void aLateTurnOrAnOverdueMeasureIsAStall(long lateMillis, long ageMillis, boolean stalls) {
    LoopMeasure measure =
        new LoopMeasure(
            0,
            0,
            0,
            lateMillis * MILLI,
            0,
            List.of(),
            List.of(),
            ChainSummary.NONE,
            new TreeMap<>());
    assertEquals(stalls, measure.showsStall(Duration.ofMillis(300), ageMillis * MILLI));
  }
}
