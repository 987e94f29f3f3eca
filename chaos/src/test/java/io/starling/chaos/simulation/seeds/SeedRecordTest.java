package io.starling.chaos.simulation.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.simulation.seeds.SeedRecord.Range;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedRecordTest {
  private static final long HOUR = 3600;

  @Test
  void aRunGoesOnAfterTheLastSeedOfAll() {
    SeedRecord record = new SeedRecord(List.of(of("b", 1001, List.of()), of("a", 1, List.of())));
    assertEquals(2001, record.next());
    assertEquals(1, new SeedRecord(List.of()).next());
  }

  @Test
  void showsTheMergedRangesOfTheLatestCommit() {
    SeedRecord record = new SeedRecord(List.of());
    record.add(of("a", 1, List.of()));
    record.add(of("a", 1001, List.of(1234L)));
    assertTrue(record.text().contains("| a | 2,000 | 10 | 2 | 1234 |"), record::text);
    record.add(of("b", 2001, List.of()));
    String text = record.text();
    assertTrue(text.contains("| b | 1,000 | 5 | 1 | none |"), text);
    assertFalse(text.contains("| a |"), text);
    assertTrue(text.contains("40 seeds per second"), text);
    assertTrue(text.contains("not reached: 2001 was unlucky"), text);
  }

  @Test
  void loadsTheRecordedResults() throws IOException {
    assertTrue(SeedRecord.read(Path.of("..").resolve(SeedRecord.FILE)).next() > 1);
  }

  private static Range of(String commit, long first, List<Long> failed) {
    return new Range(commit, first, 1000, 5, HOUR, failed, 25, List.of(first + " was unlucky"));
  }
}
