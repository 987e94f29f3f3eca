package io.starling.node.server.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.catalog.Section;
import io.starling.node.catalog.sync.CatalogEntry;
import io.starling.node.catalog.sync.CatalogState;
import io.starling.node.catalog.sync.VersionVector;
import io.starling.node.catalog.sync.WriteStamp;
import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogFileTest {
  @TempDir Path directory;

  @Test
  void readsWhatItWroteAndRefusesEveryDamagedByte() throws IOException {
    CatalogFile file = new CatalogFile(directory);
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
}
