package io.starling.node.input;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.IntStream;

/**
 * The encoding of a text, detected from its first bytes.
 *
 * @param markBytes length of the byte order mark; 0 if there is none
 */
record Encoding(Charset charset, int markBytes) {
  /** How many bytes detection looks at. */
  static final int HEAD_BYTES = 64;

  static Encoding detect(Path file, byte[] head) throws InputException {
    String hex = HexFormat.of().formatHex(head);
    if (hex.startsWith("efbbbf")) {
      return new Encoding(StandardCharsets.UTF_8, 3);
    }
    if (hex.startsWith("fffe0000") || hex.startsWith("0000feff")) {
      return new Encoding(Charset.forName(head[0] == 0 ? "UTF-32BE" : "UTF-32LE"), 4);
    }
    if (hex.startsWith("fffe")) {
      return new Encoding(StandardCharsets.UTF_16LE, 2);
    }
    if (hex.startsWith("feff")) {
      return new Encoding(StandardCharsets.UTF_16BE, 2);
    }
    if (hex.startsWith("504b0304") || hex.startsWith("d0cf11e0")) {
      throw new InputException(
          file, "this is a spreadsheet or a ZIP archive; save it as CSV or plain text");
    }
    if (hex.matches("(28b52ffd|fd377a58|425a68..314159).*")) {
      throw new InputException(file, "only gzip compression is supported; decompress it first");
    }
    if (mostlyZero(head, 0) != mostlyZero(head, 1)) {
      return new Encoding(
          mostlyZero(head, 0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE, 0);
    }
    return new Encoding(StandardCharsets.UTF_8, 0);
  }

  /** In UTF-16, every other byte of Latin text is zero. */
  private static boolean mostlyZero(byte[] head, int from) {
    return IntStream.iterate(from, i -> i < head.length, i -> i + 2)
            .filter(i -> head[i] == 0)
            .count()
        > head.length / 4;
  }
}
