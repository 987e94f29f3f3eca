package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CleanupPacingTest {
  private static final int KEYS = 30_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 16})
  void expiryAndPurgesKeepUpInBoundedSteps(int segments) {
    TestGroup group = new TestGroup(3, segments);
    TestNode primary = group.awaitPrimary(0);
    TestNode backup = group.nodes.getLast();
    for (int i = 0; i < KEYS; i++) {
      assertEquals(Reply.OK, primary.call(i % segments, "SET", "key-" + i, "v", "PX", "100"));
    }
    for (int tick = 0; tick < 1_500; tick++) {
      long keys = keys(backup);
      long entries = entries(backup);
      group.tick();
      assertTrue(keys - keys(backup) < KEYS / 5, "expired in one tick");
      assertTrue(entries - entries(backup) < KEYS / 5, "purged in one tick");
      assertTrue(tick < 200 || keys == 0, () -> keys + " keys are left after two seconds");
    }
    assertEquals(0, entries(primary) + entries(backup));
  }

  private static long keys(TestNode node) {
    return node.shard.replicas().stream().mapToLong(each -> each.copy().keyCount()).sum();
  }

  private static long entries(TestNode node) {
    return node.stores.values().stream().mapToLong(FlawedStore::entryCount).sum();
  }
}
