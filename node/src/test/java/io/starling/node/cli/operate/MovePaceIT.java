package io.starling.node.cli.operate;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.MovePaceReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** An operator's view and control of the pace, on whole nodes. */
@Tag("long")
class MovePaceIT {
  @Test
  void aRepairIsHeldToTheCeilingAndReportedLateUntilThatIsRaised(@TempDir Path data)
      throws Exception {
    try (RealNode first = RealNode.found(data.resolve("0"), Map.of(Setting.LEASE, "2s"));
        Jedis client = first.client()) {
      first.await(StatusReport::ready);
      byte[] incompressible = new byte[10_000];
      new Random(1).nextBytes(incompressible);
      for (int i = 0; i < 2000; i++) {
        client.set(("key" + i).getBytes(US_ASCII), incompressible);
      }
      assertThrows(JedisDataException.class, () -> client.configSet("move-bandwidth", "1"));
      assertThrows(JedisDataException.class, () -> client.configSet("move-bandwidth-min", "-1"));
      assertThrows(JedisDataException.class, () -> client.configSet("repair-goal", "soon"));
      client.configSet(
          Map.of("move-bandwidth", "300k", "move-bandwidth-min", "1g", "repair-goal", "30s"));
      assertEquals(
          Map.of("move-bandwidth", "300000", "move-bandwidth-min", "1000000000"),
          client.configGet("move-bandwidth*"));

      try (RealNode second = first.join(data.resolve("1"), Map.of());
          RealNode third = first.join(data.resolve("2"), Map.of())) {
        StatusReport status = second.await(seen -> lateAtCeiling(seen).isPresent());
        MovePaceReport pace = lateAtCeiling(status).orElseThrow();
        assertTrue(
            pace.bytesPerSecond() < 400_000 && pace.remainingBytes() > 10_000_000, pace.toString());
        String text = StatusText.of(status, 100);
        assertTrue(
            text.contains("move-bandwidth") && text.contains("will end too late (repair"), text);

        client.configSet("move-bandwidth", "1g");
        third.awaitReady(3);
        first.await(seen -> PaceText.of(seen.nodes()).isEmpty());
      }
    }
  }

  private static Optional<MovePaceReport> lateAtCeiling(StatusReport status) {
    return status.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.load().moveTotals().pace()))
        .filter(pace -> pace.late() && pace.limit().equals("ceiling"))
        .findFirst();
  }
}
