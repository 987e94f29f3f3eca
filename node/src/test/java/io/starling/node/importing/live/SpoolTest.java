package io.starling.node.importing.live;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.importing.ImportStoppedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
  @Test
  void wrapsWithinItsLimitAndFailsAfterTheLastByte(@TempDir Path directory) throws IOException {
    try (ScratchFile file = new ScratchFile(directory)) {
      Spool spool = new Spool(file.channel(), 4);
      ByteBuffer bytes = ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
      spool.offer(bytes);
      assertArrayEquals(new byte[] {1, 2, 3}, spool.readNBytes(3));
      spool.offer(bytes);
      spool.offer(bytes);
      assertEquals(1, bytes.remaining());
      spool.fail("gone");
      assertArrayEquals(new byte[] {4, 5, 6, 7}, spool.readNBytes(4));
      assertThrows(ImportStoppedException.class, spool::read);
      assertEquals(4, file.channel().size());
    }
  }
}
