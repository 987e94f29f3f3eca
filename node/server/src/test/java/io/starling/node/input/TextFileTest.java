package io.starling.node.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "windows-1252"})
  void decodesAcrossBlocks(String charset) throws IOException {
    String text = "Größe in €\n".repeat(30_000) + "é";
    assertEquals(
        text,
        TextFile.read(
            Files.writeString(folder.resolve("f"), text, Charset.forName(charset)), 1 << 20));
  }

  @Test
  void limitsTheDecompressedSizeAndNoticesTruncation() throws IOException {
    Path file = folder.resolve("no-extension");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write("x".repeat(2048).getBytes(StandardCharsets.UTF_8));
    }
    assertEquals("x".repeat(2048), TextFile.read(file, 2048));
    assertEquals(
        file + ": larger than the limit of 1 KiB",
        assertThrows(InputException.class, () -> TextFile.read(file, 1024)).getMessage());
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 20));
    assertTrue(
        assertThrows(InputException.class, () -> TextFile.read(file, 2048))
            .getMessage()
            .contains("truncated"));
  }
}
