package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.dimensions.DimensionTracker;
import io.starling.node.dimensions.TrackedValues;
import io.starling.node.dimensions.TrackedValues.Saved;
import io.starling.node.keypattern.KeyPatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DimensionFileTest {
  private static final long NOW = 20_000 * 86_400_000L;

  @TempDir private Path directory;

  @Test
  void restoresWhatIsIntactAndStillConfigured() throws IOException {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    history.add(new Sample<SegmentQuantity>().of(60).with(SegmentQuantity.READS, 600), NOW);
    byte[] encoded = HistoryCodec.encode(history, 0);
    Path path = directory.resolve("dimensions");
    DimensionFile file = new DimensionFile(path);
    file.replace(
        List.of(
            new Saved("t", "42", encoded),
            new Saved("removed", "1", encoded),
            new Saved("t", "cut", encoded)));
    Files.write(path, Arrays.copyOf(Files.readAllBytes(path), (int) Files.size(path) - 1));

    TrackedValues values = new DimensionTracker(KeyPatterns.parse("<t>:*"), 1).values();
    assertThrows(IOException.class, () -> file.load(saved -> values.restore(saved, NOW)));
    assertEquals(List.of("42"), values.save().stream().map(Saved::value).toList());
    assertArrayEquals(encoded, values.save().getFirst().history());
  }
}
