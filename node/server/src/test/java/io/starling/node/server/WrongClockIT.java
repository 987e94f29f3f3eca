package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.ping.Distrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** What a whole node makes of the file in which it has recorded that its clock is wrong. */
class WrongClockIT {
  private static final long HOUR = 3_600_000;

  @TempDir private Path data;

  @Test
  void aNodeThatStartsAloneDistrustsItsClockUntilAPeerAgrees() throws Exception {
    RealNode before = RealNode.found(data.resolve("1"), Map.of());
    before.close();
    DistrustFile file = new DistrustFile(data.resolve("1"));
    file.write(new Distrust(HOUR, System.currentTimeMillis() - HOUR, 2));
    try (RealNode node = before.restart();
        Jedis client = node.client()) {
      node.await(StatusReport::ready);
      long usedMillis = 1000 * Long.parseLong(client.time().getFirst());
      assertEquals(HOUR, (double) System.currentTimeMillis() - usedMillis, 10_000);
      client.set("lock", "held", SetParams.setParams().px(30_000));
      assertEquals(25_000, (double) client.pttl("lock"), 5_000);
      List<String> troubles =
          List.of("its clock is 3600 s ahead of the cluster's time, and is not used");
      node.await(status -> status.nodes().getFirst().troubles().equals(troubles));
      assertTrue(node.page("/metrics").contains("starling_clock_distrusted 1"));
      try (RealNode peer = node.join(data.resolve("2"), Map.of())) {
        node.awaitPage("/metrics", page -> page.contains("starling_clock_distrusted 0"));
        assertFalse(client.exists("lock"));
        peer.await(status -> status.nodes().stream().allMatch(each -> each.troubles().isEmpty()));
      }
    }
    assertNull(file.read());
  }

  @Test
  void theLatestVerdictIsOnDiskAfterAStop() throws IOException {
    DistrustFile file = new DistrustFile(data);
    AtomicReference<Distrust> latest = new AtomicReference<>();
    DistrustWriter writer = new DistrustWriter(file, latest::get);
    for (int quorum = 2; quorum < 10; quorum++) {
      writer.update();
      latest.set(new Distrust(-HOUR, 1_700_000_000_000L, quorum));
    }
    writer.close();
    assertEquals(latest.get(), file.read());
  }

  @Test
  void aDamagedFileIsNotTakenForTrust() throws IOException {
    Files.writeString(data.resolve(DistrustFile.NAME), "error-millis=36");
    IOException refused = assertThrows(IOException.class, new DistrustFile(data)::read);
    assertTrue(String.valueOf(refused.getMessage()).contains("wrong-clock is damaged"));
  }
}
