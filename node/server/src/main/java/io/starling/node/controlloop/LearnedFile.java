package io.starling.node.controlloop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * A text file with one {@code name=number} per line, after a line with their CRC-32C. It is
 * replaced by renaming and never synced: the checksum detects what a power failure leaves.
 */
record LearnedFile(Path path) {
  private static final int BYTES_MAX = 1 << 16;

  /**
   * The saved values; empty if there is no file.
   *
   * @throws IOException if the file is unreadable or damaged
   */
  SortedMap<String, Double> load() throws IOException {
    TreeMap<String, Double> values = new TreeMap<>();
    if (!Files.exists(path)) {
      return values;
    }
    if (Files.size(path) > BYTES_MAX) {
      throw new IOException("the file is larger than " + BYTES_MAX + " bytes");
    }
    String text = Files.readString(path, StandardCharsets.ISO_8859_1);
    String body = text.substring(text.indexOf('\n') + 1);
    if (!text.equals(withChecksum(body))) {
      throw new IOException("checksum mismatch");
    }
    for (String line : body.lines().toList()) {
      String[] parts = line.split("=", 2);
      try {
        values.put(parts[0], Double.parseDouble(parts.length == 2 ? parts[1] : ""));
      } catch (NumberFormatException malformed) {
        throw new IOException("malformed line: " + line, malformed);
      }
    }
    return values;
  }

  void replace(SortedMap<String, Double> values) throws IOException {
    StringBuilder body = new StringBuilder();
    values.forEach((name, value) -> body.append(name).append('=').append(value).append('\n'));
    Path unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
    Files.writeString(unfinished, withChecksum(body.toString()));
    Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String withChecksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.ISO_8859_1));
    return "crc32c %08x".formatted(crc.getValue()) + '\n' + body;
  }
}
