package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.chaos.harness.workload.Incompressible;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/**
 * Four processes even out skewed writes, as judged by the kernel. Needs Linux and a temporary
 * directory on a disk, and takes minutes.
 */
@EnabledIfEnvironmentVariable(named = "STARLING_DISK_IO_TEST", matches = "1")
class DiskIoBalanceIT {
  private static final int SEGMENTS = 64;
  private static final int WRITES_PER_SECOND = 500;
  private static final int WINDOW_SECONDS = 15;
  private static final int WINDOWS_MAX = 16;
  private static final double EVEN = 0.7;
  private static final String VALUE = Incompressible.text(8000, 1);

  @Test
  @Timeout(420)
  void copiesMoveUntilDiskWritesAreEven() throws Exception {
    List<String> flags =
        List.of(
            "--segments=" + SEGMENTS,
            "--capacity=disk-io=12m",
            "--balance-on=disk-io",
            "--strategy=aggressive",
            "--warm-up=0s");
    Staging staging =
        Staging.of(/* parted= */ false, Recovery.BY_CLIENT)
            .withFlags(new Staging.Flags(List.of(), flags));
    try (Arena arena =
        Arena.open(CommandLine.populateCommand(new ClusterOptions(), "--nodes=4"), staging)) {
      List<String> keys = keysThatOneNodeLacks(arena);
      double evenness = write(arena, keys);
      assertTrue(evenness < 0.2, "the writes are not skewed: " + evenness);
      tellAll(arena, "resume-moves");
      for (int window = 0; window < WINDOWS_MAX && evenness < EVEN; window++) {
        evenness = write(arena, keys);
      }
      assertTrue(evenness >= EVEN, "lowest over highest write rate: " + evenness);
      assertTrue(write(arena, keys) >= EVEN, "only the copying made the rates even");
      assertTrue(tellAll(arena, "decisions").contains("Disk I/O"));
      arena.forgetData();
    }
  }

  private static List<String> keysThatOneNodeLacks(Arena arena) throws Exception {
    Operator operator = arena.operator();
    operator.await(
        "every node has copies",
        Duration.ofMinutes(1),
        () ->
            operator.nodes().stream().filter(node -> node.copies() > SEGMENTS * 2 / 3).count()
                == 4);
    operator.awaitSpread(Duration.ofSeconds(3), Duration.ofMinutes(1));
    tellAll(arena, "pause-moves");
    String spared = operator.id(arena.cluster().members().getLast());
    List<List<String>> keys = SegmentKeys.ofBench(SEGMENTS).firstOfEach(50);
    List<String> chosen = new ArrayList<>();
    operator.segments().stream()
        .filter(each -> !each.members().contains(spared))
        .forEach(each -> chosen.addAll(keys.get(each.segment())));
    Collections.shuffle(chosen, new Random(1));
    return chosen;
  }

  private static String tellAll(Arena arena, String action) throws IOException {
    StringBuilder answers = new StringBuilder();
    for (ServerProcess node : arena.cluster().members()) {
      answers.append(arena.operator().tell(node, action, Map.of()));
    }
    return answers.toString();
  }

  /** Writes for one window; returns the lowest disk write rate of a node over the highest. */
  private static double write(Arena arena, List<String> keys) throws IOException {
    List<ServerProcess> nodes = arena.cluster().members();
    long[] before = new long[nodes.size()];
    for (int i = 0; i < before.length; i++) {
      before[i] = writtenBytes(nodes.get(i));
    }
    Address address = nodes.getFirst().server().address(ClientPort.ANY_KEY);
    long start = System.nanoTime();
    try (Jedis client = new Jedis(address.host(), address.port(), 10_000)) {
      for (int i = 0; i < WINDOW_SECONDS * WRITES_PER_SECOND; i++) {
        LockSupport.parkNanos(start + i * 1_000_000_000L / WRITES_PER_SECOND - System.nanoTime());
        assertEquals("OK", client.set(keys.get(i % keys.size()), VALUE));
      }
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
    StringBuilder line = new StringBuilder("MB/s by the kernel (reported over a minute):");
    for (int i = 0; i < before.length; i++) {
      double rate = (writtenBytes(nodes.get(i)) - before[i]) / seconds;
      double reported = Operator.metric(nodes.get(i), "starling_used{resource=\"disk-io\"}");
      rates.accept(rate);
      line.append(" %.1f (%.1f)".formatted(rate / 1e6, reported / 1e6));
    }
    System.out.println(line);
    return rates.getMin() / rates.getMax();
  }

  private static long writtenBytes(ServerProcess node) throws IOException {
    String field = "write_bytes: ";
    return Files.readAllLines(Path.of("/proc/" + node.pid() + "/io")).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.substring(field.length())))
        .sum();
  }
}
