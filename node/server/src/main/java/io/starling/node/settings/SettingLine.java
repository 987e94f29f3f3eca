package io.starling.node.settings;

import io.starling.node.input.TextFile;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The syntax of one line of a configuration file: comments and quotes. There are no escapes. */
final class SettingLine {
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*$");
  private static final Pattern QUOTED =
      Pattern.compile("(?:\"(.*?)\"|'(.*?)'|“(.*?)”|‘(.*?)’)(?:\\s++#.*)?");

  private SettingLine() {}

  /** Whether a trimmed line is blank or a comment. */
  static boolean isIgnored(String line) {
    return line.isEmpty() || line.startsWith("#") || line.startsWith(";");
  }

  /** The value in the text after the name and its equals sign. */
  static String value(String rest) {
    Matcher quoted = QUOTED.matcher(TextFile.trim(rest));
    if (quoted.matches()) {
      return IntStream.rangeClosed(1, quoted.groupCount())
          .mapToObj(quoted::group)
          .filter(Objects::nonNull)
          .findFirst()
          .orElseThrow();
    }
    return TextFile.trim(legacyValue(rest));
  }

  /** The value as earlier versions read it: quotes had no meaning. */
  static String legacyValue(String rest) {
    return COMMENT.matcher("=" + rest).replaceFirst("").substring(1).strip();
  }

  /** A value, written so that it is read back unchanged. */
  static String quote(String text) {
    if (value(" " + text).equals(text)) {
      return text;
    }
    return text.contains("\"") ? "'" + text + "'" : "\"" + text + "\"";
  }
}
