package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.server.RealNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnedValuesIT {
  @Test
  void aRestartedNodeUsesAndKeepsItsLearnedValues(@TempDir Path data) throws Exception {
    RealNode first = RealNode.found(data, Map.of());
    first.close();
    LearnedFile file = new LearnedFile(data.resolve("learned"));
    Map<String, Double> learned =
        Map.of(
            "balance.latency-rise",
            0.75,
            "balance.cores-ratio",
            1.5,
            "capacity.copy-bytes-per-second",
            3e6,
            "balance.copy-bytes-per-second",
            4_194_304.0);
    file.replace(new TreeMap<>(learned));
    try (RealNode node = first.restart()) {
      // The node rewrites the file, because it lacks the other names.
      String metrics =
          node.awaitPage(
              "/metrics", page -> assertDoesNotThrow(file::load).size() > learned.size());
      assertTrue(metrics.lines().anyMatch(line -> line.matches(".*moves_latency_rise.* 0.75")));
      assertTrue(metrics.lines().anyMatch(line -> line.matches(".*moves_cpu_ratio.* 1.5")));
      assertTrue(file.load().entrySet().containsAll(learned.entrySet()));
    }
  }
}
