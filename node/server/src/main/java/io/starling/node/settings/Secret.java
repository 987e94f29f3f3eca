package io.starling.node.settings;

import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shared secret or a password. Never printed.
 *
 * @param text as the user sees it in an editor, without enclosing quotes in a configuration file
 * @param legacy as earlier versions read it, with byte order mark or quotes; null if that is the
 *     same, or if they refused the file
 * @param doubt why the text may not be what the file's author meant; null if there is no reason
 */
public record Secret(String text, @Nullable String legacy, @Nullable String doubt) {
  private static final Logger LOG = LoggerFactory.getLogger(Secret.class);
  private static final int FILE_BYTES_MAX = 4096;

  /** A generated password can contain a #, but no white space. */
  private static final Pattern COMMENT = Pattern.compile("^(#|//|;).*\\h|\\h(#|//)");

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  Secret(String text, @Nullable String legacy) {
    this(text, legacy, null);
  }

  /** For the first reading of a file: a doubtful value counts, with a warning. */
  public static Secret load(Path file) throws InputException {
    Secret secret = read(file);
    if (secret.doubt() != null) {
      LOG.warn(
          "{}: {}. Its first non-blank line is used as it is. Leave only the password or secret in the file.",
          file,
          secret.doubt());
    } else if (secret.text().isEmpty()) {
      LOG.warn("{} is empty", file);
    }
    return secret;
  }

  /** Reads the first line that is not blank. The text is empty if there is none. */
  public static Secret read(Path file) throws InputException {
    if (mayBeSecret(file.toString())) {
      throw new InputException(
          Path.of("(name not shown)"),
          "no such file; give the path of a file, not the secret itself");
    }
    byte[] bytes = TextFile.bytes(file, FILE_BYTES_MAX);
    List<String> lines =
        TextFile.decode(file, bytes, FILE_BYTES_MAX)
            .lines()
            .map(TextFile::trim)
            .filter(line -> !line.isEmpty())
            .toList();
    String text = lines.isEmpty() ? "" : lines.getFirst();
    String doubt = doubt(text, lines.size());
    if (TextFile.isUtf8(bytes)) {
      String legacy =
          new String(bytes, StandardCharsets.UTF_8).lines().findFirst().orElse("").strip();
      return new Secret(text, legacy.isEmpty() || legacy.equals(text) ? null : legacy, doubt);
    }
    // A guessed code page, or random bytes cut at a line end, would be a password that nobody
    // knows.
    if (!HexFormat.of().formatHex(bytes).matches("(fffe|feff|0000feff).*")) {
      throw new InputException(
          file, "not Unicode text; save it as UTF-8, or encode random bytes with base64");
    }
    return new Secret(text, null, doubt);
  }

  private static @Nullable String doubt(String first, int lines) {
    if (lines > 1) {
      return "the file has "
          + lines
          + " non-blank lines, and can hold neither comments nor a second value";
    }
    if (COMMENT.matcher(first).find()) {
      return "the file seems to contain a comment, which would be part of the value";
    }
    return INVISIBLE.matcher(first).find() ? "the value contains invisible characters" : null;
  }

  /** Why this reading of a file must not replace the loaded value; empty if it may. */
  public Optional<String> objectionToReplacing(String loaded, int lengthMin) {
    if (doubt != null) {
      return Optional.of(doubt);
    }
    if (text.isEmpty()) {
      return Optional.of("the file is empty");
    }
    if (text.length() < lengthMin || text.length() > SecuritySettings.LENGTH_MAX) {
      return Optional.of(
          "it must have %d to %d characters".formatted(lengthMin, SecuritySettings.LENGTH_MAX));
    }
    return text.length() < loaded.length() && loaded.startsWith(text)
        ? Optional.of("the file holds only the beginning of the loaded value")
        : Optional.empty();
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
