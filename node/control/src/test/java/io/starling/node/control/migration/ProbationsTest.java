package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has replaced its backup 3 by node 4. */
final class ProbationsTest {
  private static final int SEGMENT = 5;

  private static List<NodeId> ids(int... low) {
    return Arrays.stream(low).mapToObj(each -> new NodeId(0, each)).toList();
  }

  private static boolean keepsCopy(MoveKind kind, boolean hasClients, List<NodeId> saturated) {
    NodeId self = new NodeId(0, 1);
    Probations probations = new Probations(self, 100);
    probations.adopted(
        new Configuration(SEGMENT, 1, self, ids(1, 2, 3)),
        new Configuration(SEGMENT, 2, self, ids(1, 2, 4)),
        kind,
        0);
    probations.tick(new AdmissionState(false, false, 1000, 1000, saturated), hasClients, 1);
    probations.tick(new AdmissionState(false, false, 1000, 1000), false, 2);
    return probations.keepers(SEGMENT, node -> true).equals(ids(3));
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false"})
  void endsWhenTheFormerMemberIsSaturated(int saturated, boolean kept) {
    assertEquals(kept, keepsCopy(MoveKind.BALANCE, true, ids(saturated)));
  }

  @ParameterizedTest
  @CsvSource({"SPREAD, true, false", "SPREAD, false, true", "BALANCE, true, true"})
  void aClusterWithClientsKeepsNoFormerMemberOfAFill(
      MoveKind kind, boolean hasClients, boolean kept) {
    assertEquals(kept, keepsCopy(kind, hasClients, List.of()));
  }
}
