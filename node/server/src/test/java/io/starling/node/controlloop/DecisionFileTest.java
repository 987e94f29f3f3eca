package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.control.balance.DecisionLog.Entry;
import io.starling.node.control.balance.Reason;
import io.starling.node.control.balance.Reason.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionFileTest {
  private static final Entry PAUSED = new Entry(1_000, -1, "moves are paused", "");
  private static final Entry MOVED = new Entry(2_500, 7, "moves the copy of a to b", "gain 0.0123");

  @TempDir private Path directory;

  @Test
  void holdsWhatWasDecidedOverRestarts() throws IOException {
    Path path = directory.resolve("decisions");
    assertEquals(List.of(), new DecisionFile(path).load());
    new DecisionFile(path).append(List.of(PAUSED));
    new DecisionFile(path).append(List.of(MOVED));
    assertEquals(List.of(PAUSED, MOVED), new DecisionFile(path).load());
    new DecisionFile(path).replace(List.of(MOVED));
    assertEquals(List.of(MOVED), new DecisionFile(path).load());
  }

  @Test
  void passesOverALineThatWasCut() throws IOException {
    Path path = directory.resolve("decisions");
    new DecisionFile(path).append(List.of(PAUSED));
    Files.writeString(path, "2026-12-1", StandardOpenOption.APPEND);
    assertEquals(List.of(PAUSED), new DecisionFile(path).load());
  }

  @Test
  void storesTheReasonAfterTheColumnsThatEarlierReleasesRead() throws IOException {
    Path path = directory.resolve("decisions");
    Entry entry = new Entry(0, 7, "moves", "gain 1", new Reason(Kind.LOAD, "CPU is at 90%."));
    new DecisionFile(path).append(List.of(entry));
    assertEquals(
        "1970-01-01T00:00:00Z\t7\tmoves\tgain 1\tload\tCPU is at 90%.\n", Files.readString(path));
    assertEquals(List.of(entry), new DecisionFile(path).load());
  }
}
