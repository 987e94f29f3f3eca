package io.starling.node.settings;

import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A shared secret or a password. Never printed.
 *
 * @param text as the user sees it in an editor, without enclosing quotes in a configuration file
 * @param legacy as earlier versions read it, with byte order mark or quotes; null if that is the
 *     same, or if they refused the file
 */
public record Secret(String text, @Nullable String legacy) {
  private static final int FILE_BYTES_MAX = 4096;

  /** Reads the first line that is not blank. The text is empty if there is none. */
  public static Secret read(Path file) throws InputException {
    if (mayBeSecret(file.toString())) {
      throw new InputException(
          Path.of("(name not shown)"),
          "no such file; give the path of a file, not the secret itself");
    }
    byte[] bytes = TextFile.bytes(file, FILE_BYTES_MAX);
    String text =
        TextFile.decode(file, bytes, FILE_BYTES_MAX)
            .lines()
            .map(TextFile::trim)
            .filter(line -> !line.isEmpty())
            .findFirst()
            .orElse("");
    if (TextFile.isUtf8(bytes)) {
      String legacy =
          new String(bytes, StandardCharsets.UTF_8).lines().findFirst().orElse("").strip();
      return new Secret(text, legacy.isEmpty() || legacy.equals(text) ? null : legacy);
    }
    // A guessed code page, or random bytes cut at a line end, would be a password that nobody
    // knows.
    if (!HexFormat.of().formatHex(bytes).matches("(fffe|feff|0000feff).*")) {
      throw new InputException(
          file, "not Unicode text; save it as UTF-8, or encode random bytes with base64");
    }
    return new Secret(text, null);
  }

  /** Whether a supposed file name may be the secret itself, given to the wrong option. */
  static boolean mayBeSecret(String name) {
    boolean pathLike = name.matches("[.~]{0,2}/[a-z0-9_./ -]+|.*\\.(txt|secret|key)");
    File file = new File(name);
    File parent = file.getParentFile();
    return !pathLike
        && !file.exists()
        && (parent == null || parent.getName().isEmpty() || !parent.exists());
  }

  @Override
  public String toString() {
    return "Secret[not shown]";
  }
}
