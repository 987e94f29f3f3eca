package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.control.learned.LearnedValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnedPersistenceTest {
  @TempDir private Path directory;
  private final LearnedValues values = new LearnedValues();
  private double ratio;
  private int writes;

  LearnedPersistenceTest() {
    values.register("ratio", 0.5, 2, () -> ratio, saved -> ratio = saved);
  }

  private Path path() {
    return directory.resolve("learned");
  }

  private LearnedPersistence restart() {
    ratio = 1;
    LearnedPersistence persistence =
        new LearnedPersistence(
            path(),
            task -> {
              writes++;
              task.run();
            });
    persistence.restore(values);
    return persistence;
  }

  @Test
  void writesOnlyChangesAndAtMostEveryFiveSeconds() {
    LearnedPersistence persistence = restart();
    for (int second = 0; second < 60; second++) {
      ratio = 1 + Math.min(second, 10) / 30.0;
      persistence.run(values);
    }
    assertEquals(3, writes);
    restart();
    assertEquals(1 + 10 / 30.0, ratio);
  }

  @Test
  void aFailedWriteIsRepeated() throws IOException {
    LearnedPersistence persistence = restart();
    ratio = 2;
    Files.delete(directory);
    persistence.run(values);
    Files.createDirectory(directory);
    IntStream.range(0, 5).forEach(second -> persistence.run(values));
    restart();
    assertEquals(2, ratio);
  }

  @ParameterizedTest
  @CsvSource({"NaN,1", "Infinity,1", "0.49,1", "0.5,0.5", "2,2", "2.01,1"})
  void restoresOnlyKnownNamesWithValuesInRange(double saved, double expected) throws IOException {
    new LearnedFile(path()).replace(new TreeMap<>(Map.of("ratio", saved, "unknown", 7.0)));
    restart();
    assertEquals(expected, ratio);
  }

  @Test
  void aDamagedOrTruncatedFileLeavesTheDefaults() throws IOException {
    new LearnedFile(path()).replace(new TreeMap<>(Map.of("ratio", 1.75)));
    byte[] intact = Files.readAllBytes(path());
    for (int i = 0; i < intact.length; i++) {
      byte[] flipped = intact.clone();
      flipped[i] ^= 1;
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, i))) {
        Files.write(path(), damaged);
        restart();
        assertEquals(1, ratio);
      }
    }
  }
}
