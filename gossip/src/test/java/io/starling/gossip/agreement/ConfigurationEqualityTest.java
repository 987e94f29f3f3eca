package io.starling.gossip.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConfigurationEqualityTest {
  private static final NodeId A = new NodeId(1, 1);
  private static final NodeId B = new NodeId(2, 2);

  @Test
  void everyComponentCounts() {
    Configuration base = new Configuration(1, 1, A, List.of(A, B), 2, 3);
    Configuration same = new Configuration(1, 1, A, List.of(B, A), 2, 3);
    List<Configuration> others =
        List.of(
            new Configuration(2, 1, A, List.of(A, B), 2, 3),
            new Configuration(1, 2, A, List.of(A, B), 2, 3),
            new Configuration(1, 1, B, List.of(A, B), 2, 3),
            new Configuration(1, 1, A, List.of(A), 2, 3),
            new Configuration(1, 1, A, List.of(A, B), 3, 3),
            new Configuration(1, 1, A, List.of(A, B), 2, 4));

    assertEquals(base, same);
    assertEquals(base.hashCode(), same.hashCode());
    assertEquals(Configuration.class.getRecordComponents().length, others.size());
    others.forEach(other -> assertNotEquals(base, other));
  }
}
