package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Screen;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

class ArchiveTest {
  @TempDir private Path directory;
  private Path file;
  private byte[] good;

  @BeforeEach
  void copyFixture() throws IOException {
    file = Fixture.copyTo(directory);
    good = Files.readAllBytes(file);
  }

  @Test
  void verifiesFormatOneWithoutACluster() throws IOException {
    Screen screen = new Screen();
    assertEquals(
        0,
        screen.run(new BackupCommand(), "--verify", "--json", file.toString()),
        screen::toString);
    Map<String, Object> report = JSON.std.mapFrom(screen.out.toString());
    assertEquals(
        List.of(1, 9, 1, 1, 2),
        Stream.of("format", "keys", "functions", "scripts", "users").map(report::get).toList());
  }

  @Test
  void refusesEveryTruncationAndAppendedBytes() throws IOException {
    assertRefused(new byte[0], "empty");
    for (int length = 1; length < good.length; length++) {
      assertRefused(Arrays.copyOf(good, length), "truncated");
    }
    assertRefused(Arrays.copyOf(good, good.length + 1), "damaged");
  }

  @Test
  void refusesAFlippedBitInEveryByte() throws IOException {
    for (int at = 0; at < good.length; at++) {
      byte[] damaged = good.clone();
      damaged[at] ^= (byte) (1 << (at % 8));
      assertRefused(damaged, "damaged");
    }
  }

  @Test
  void refusesWrongContentUnderARightHash() throws IOException {
    int hashed = good.length - ArchiveFormat.HASH_BYTES;
    for (int at = ArchiveFormat.HEADER_BYTES; at < hashed; at++) {
      byte[] damaged = good.clone();
      damaged[at] ^= 1;
      ByteBuffer.wrap(damaged)
          .put(hashed, ArchiveFormat.newHash().digest(Arrays.copyOf(damaged, hashed)));
      assertRefused(damaged, file.toString());
    }
  }

  @Test
  void namesALaterFormatAndAnRdbFile() throws IOException {
    good[ArchiveFormat.SIGNATURE_BYTES] = 2;
    assertRefused(good, "backup format 2");
    assertRefused("REDIS0010".getBytes(UTF_8), "starling import");
  }

  private void assertRefused(byte[] content, String reason) throws IOException {
    Files.delete(file);
    Files.write(file, content);
    String message =
        assertThrows(
                CommandFailedException.class,
                () -> {
                  try (Archive archive = Archive.open(file)) {
                    archive.verify(new PrintWriter(new StringWriter()));
                  }
                })
            .getMessage();
    assertTrue(message.contains(reason), message);
  }
}
