package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateBackupsTest {
  private static final NodeId QUICK = new NodeId(0, 1);
  private static final NodeId OTHER = new NodeId(0, 2);

  @ParameterizedTest
  @CsvSource({
    "10, 3, 120, 1, true",
    "10, 0, 30, 1, false",
    "10, 60, 120, 1, false",
    "10, 3, 120, 100, false",
    "2, 3, 120, 1, false"
  })
  void aBackupIsLateBesideTheOthersAndBeyondItsDistance(
      int writes, long quickMillis, long otherMillis, int distance, boolean late) {
    AcknowledgementTimes times = new AcknowledgementTimes();
    for (int i = 0; i < writes; i++) {
      times.add(QUICK, quickMillis * 1_000_000);
      times.add(OTHER, otherMillis * 1_000_000);
    }
    TreeMap<NodeId, AcknowledgementTimes.Sum> sums = new TreeMap<>();
    times.drainInto(sums);
    assertEquals(
        late ? List.of(OTHER) : List.of(), LateBackups.among(sums, Map.of(OTHER, distance)));
  }
}
