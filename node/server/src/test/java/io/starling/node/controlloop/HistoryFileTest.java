package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.controlloop.HistoryFile.Loaded;
import io.starling.node.history.HistoryPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
  @TempDir private Path folder;

  private Path path;
  private HistoryFile file;

  @BeforeEach
  void open() {
    path = folder.resolve("history");
    file = new HistoryFile(path);
  }

  private static HistoryPart part(int segment, int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) segment);
    return new HistoryPart(segment, bytes);
  }

  private static void assertParts(List<HistoryPart> expected, List<HistoryPart> found) {
    assertEquals(expected.size(), found.size());
    for (int i = 0; i < expected.size(); i++) {
      assertEquals(expected.get(i).segment(), found.get(i).segment());
      assertArrayEquals(expected.get(i).history(), found.get(i).history());
    }
  }

  @Test
  void holdsNothingBeforeItIsWritten() throws IOException {
    assertTrue(file.wantsAll());
    assertEquals(new Loaded(List.of(), false), file.load());
  }

  @Test
  void givesBackWhatWasWrittenInOrder() throws IOException {
    file.replace(List.of(part(HistoryPart.NODE, 10), part(5, 0)));
    file.append(List.of(part(5, 300)));
    Loaded found = new HistoryFile(path).load();
    assertFalse(found.damaged());
    assertParts(List.of(part(HistoryPart.NODE, 10), part(5, 0), part(5, 300)), found.parts());
  }

  @Test
  void keepsWhatComesBeforeADamagedPlace() throws IOException {
    file.replace(List.of(part(1, 100), part(2, 100), part(3, 100)));
    byte[] bytes = Files.readAllBytes(path);
    bytes[bytes.length / 2] ^= 4;
    Files.write(path, bytes);
    Loaded found = file.load();
    assertTrue(found.damaged());
    assertParts(List.of(part(1, 100)), found.parts());
  }

  @Test
  void noticesThatItsEndIsMissingWhereverItWasCut() throws IOException {
    file.replace(List.of(part(1, 5), part(2, 5)));
    byte[] bytes = Files.readAllBytes(path);
    for (int length = 1; length < bytes.length; length++) {
      Files.write(path, Arrays.copyOf(bytes, length));
      boolean whole = length == bytes.length / 2;
      assertEquals(!whole, file.load().damaged(), "cut at " + length);
    }
  }

  @Test
  void wantsToBeWrittenAnewWhenItHasGrownLong() throws IOException {
    file.replace(List.of(part(1, 100)));
    for (int i = 0; i < 40; i++) {
      assertFalse(file.wantsAll(), "after " + i);
      file.append(List.of(part(1, 100_000)));
    }
    for (int i = 0; i < 3; i++) {
      file.append(List.of(part(1, 100_000)));
    }
    assertTrue(file.wantsAll());
    file.replace(List.of(part(1, 100)));
    assertFalse(file.wantsAll());
  }
}
