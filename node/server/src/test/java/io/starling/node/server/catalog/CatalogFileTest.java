package io.starling.node.server.catalog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.catalog.Section;
import io.starling.node.catalog.sync.CatalogEntry;
import io.starling.node.catalog.sync.CatalogState;
import io.starling.node.catalog.sync.VersionVector;
import io.starling.node.catalog.sync.WriteStamp;
import io.starling.node.command.reply.Reply;
import io.starling.node.wire.CatalogCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogFileTest {
  @TempDir Path directory;

  @Test
  void readsWhatItWroteAndRefusesEveryDamagedByte() throws IOException {
    CatalogFile file = new CatalogFile(directory, () -> true);
    assertNull(file.read());
    WriteStamp stamp = new WriteStamp(5, 7);
    CatalogFile.Content content =
        new CatalogFile.Content(
            7,
            new CatalogState(
                VersionVector.EMPTY.with(List.of(stamp)),
                List.of(new CatalogEntry(stamp, Section.SCRIPTS, "a", null))));
    assertEquals(Reply.OK, file.write(content));
    assertEquals(content, file.read());
    byte[] whole = Files.readAllBytes(directory.resolve("catalog"));
    for (int i = 0; i < whole.length; i++) {
      byte[] damaged = whole.clone();
      damaged[i]++;
      Files.write(directory.resolve("catalog"), damaged);
      assertThrows(IOException.class, file::read);
    }
  }

  /** The scripts with these numbers, of 1 kB each. */
  private static CatalogFile.Content scripts(int first, int last) {
    List<CatalogEntry> entries =
        IntStream.rangeClosed(first, last)
            .mapToObj(i ->
                new CatalogEntry(new WriteStamp(i, 7), Section.SCRIPTS, "s" + i, new byte[1_000]))
            .toList();
    VersionVector seen = VersionVector.EMPTY.with(List.of(new WriteStamp(last, 7)));
    return new CatalogFile.Content(7, new CatalogState(seen, entries));
  }

  private static void assertState(CatalogFile.Content expected, CatalogFile.Content found) {
    assertArrayEquals(
        CatalogCodec.encode(expected.state().since(VersionVector.EMPTY)),
        CatalogCodec.encode(found.state().since(VersionVector.EMPTY)));
  }

  @Test
  void aLargeCatalogGrowsByItsChangesUntilItHasDoubled() throws IOException {
    CatalogFile file = new CatalogFile(directory, () -> true);
    int replacements = 0;
    long size = 0;
    for (int i = 1; i <= 250; i++) {
      assertEquals(Reply.OK, file.write(scripts(i, i + 100)));
      long grown = Files.size(directory.resolve("catalog")) - size;
      size += grown;
      replacements += grown > 0 && grown < 1_200 ? 0 : 1;
      assertState(scripts(i, i + 100), file.read());
      assertEquals(7, file.read().writer());
    }
    assertEquals(3, replacements);
  }

  @Test
  void aTornAppendIsDroppedWithTheWriterIdAndEarlierDamageIsRefused() throws IOException {
    CatalogFile file = new CatalogFile(directory, () -> true);
    Path path = directory.resolve("catalog");
    file.write(scripts(1, 100));
    int first = (int) Files.size(path);
    file.write(scripts(2, 101));
    int second = (int) Files.size(path);
    file.write(scripts(3, 102));
    byte[] whole = Files.readAllBytes(path);

    for (int length = second + 1; length < whole.length; length += 7) {
      Files.write(path, Arrays.copyOf(whole, length));
      assertState(scripts(2, 101), file.read());
      assertNotEquals(7, file.read().writer());
    }
    for (int at : new int[] {0, 5, 100, first, first + 5, first + 9, second - 1}) {
      byte[] damaged = whole.clone();
      damaged[at]++;
      Files.write(path, damaged);
      assertThrows(IOException.class, file::read);
    }
  }

  @Test
  void belowTheFeatureLevelALargeCatalogHasOneChecksum() throws IOException {
    CatalogFile file = new CatalogFile(directory, () -> false);
    file.write(scripts(1, 100));
    file.write(scripts(2, 101));

    assertNull(CatalogLog.replay(Files.readAllBytes(directory.resolve("catalog"))));
    assertState(scripts(2, 101), file.read());
  }
}
