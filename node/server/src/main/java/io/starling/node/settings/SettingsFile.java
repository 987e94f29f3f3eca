package io.starling.node.settings;

import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A configuration file: lines of {@code name = value}, where the names are those of the flags. A
 * {@code #} at the start of a line or after a space begins a comment. A name that is unknown or
 * comes twice is refused: a typing error must not be a setting that silently keeps its default. A
 * value may stand in quotes. Errors never quote a line, which may hold a secret.
 *
 * @param values what the file says, with file and line as origin
 * @param legacy the values that earlier versions read differently, as they read them
 */
public record SettingsFile(Map<Setting, SettingValue> values, Map<Setting, String> legacy) {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsFile.class);
  private static final int BYTES_MAX = 1 << 20;

  public SettingsFile {
    values = Collections.unmodifiableMap(new EnumMap<>(values));
    legacy = Collections.unmodifiableMap(new EnumMap<>(legacy));
  }

  /** A file that says nothing. */
  public static SettingsFile empty() {
    return new SettingsFile(new EnumMap<>(Setting.class), new EnumMap<>(Setting.class));
  }

  /**
   * Reads a file.
   *
   * @throws SettingsFileException if it cannot be read or says something that is no setting
   */
  public static SettingsFile read(Path path) {

    if (Files.notExists(path)) {
      throw new SettingsFileException(
          "there is no file " + path + ": create it, or leave --config out");
    }
    try {
      return parse(path.toString(), TextFile.read(path, BYTES_MAX).lines().toList());
    } catch (InputException e) {
      throw new SettingsFileException(String.valueOf(e.getMessage()));
    }
  }

  static SettingsFile parse(String name, List<String> lines) {
    Optional<String> advice = RedisConf.advice(lines);
    if (advice.isPresent()) {
      throw new SettingsFileException(name + ": " + advice.get());
    }
    EnumMap<Setting, SettingValue> values = new EnumMap<>(Setting.class);
    EnumMap<Setting, String> legacy = new EnumMap<>(Setting.class);
    for (int i = 0; i < lines.size(); i++) {
      if (!SettingLine.isIgnored(TextFile.trim(lines.get(i)))) {
        parseLine(lines.get(i), name + " line " + (i + 1), values, legacy);
      }
    }
    return new SettingsFile(values, legacy);
  }

  private static void parseLine(
      String line, String origin, Map<Setting, SettingValue> values, Map<Setting, String> legacy) {
    int equals = line.indexOf('=');
    String name = TextFile.trim(line.substring(0, Math.max(0, equals)));
    if (!name.matches("[\\w.-]{1,64}")) {
      boolean section = TextFile.trim(line).startsWith("[");
      throw new SettingsFileException(
          origin + ": write it as name = value" + (section ? "; there are no [sections]" : ""));
    }
    String rest = line.substring(equals + 1);
    Setting setting = Setting.named(canonical(name)).orElseThrow(() -> unknown(name, rest, origin));
    String text = SettingLine.value(rest);
    String old = SettingLine.legacyValue(rest);
    if (text.isEmpty() && !old.isEmpty() && (setting.secret() || setting == Setting.DATA)) {
      // Reading password = "" as no password would open a node that was protected.
      LOG.warn(
          "{}: the value of {} looks empty but is taken literally, with any quotes", origin, name);
      text = old;
    }
    if (text.isEmpty()) {
      return;
    }
    if (values.put(setting, new SettingValue(text, origin)) != null) {
      throw new SettingsFileException(
          origin + ": " + name + " is set twice; keep one of the lines");
    }
    if (!old.isEmpty() && !old.equals(text)) {
      legacy.put(setting, old);
    }
  }

  /** Accepts a name as it is spelled on the command line or in the environment too. */
  private static String canonical(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^(--|starling-)", "");
  }

  private static SettingsFileException unknown(String written, String rest, String origin) {
    String name = canonical(written);
    Optional<String> meant =
        RedisConf.equivalent(name).map(Setting::settingName).or(() -> nearest(name));
    // A line of base64 ends in equals signs, and so looks like a name without a value.
    boolean safe = meant.isPresent() || (written.matches("[a-z_.-]+") && !rest.matches("[=\\s]*"));
    return new SettingsFileException(
        origin
            + ": there is no setting "
            + (safe ? written : "of this name")
            + "; "
            + meant.map(known -> "did you mean " + known + "?").orElse("see starling node --help"));
  }

  private static Optional<String> nearest(String name) {
    return Arrays.stream(Setting.values())
        .map(Setting::settingName)
        .min(Comparator.comparingInt(known -> distance(known, name)))
        .filter(known -> distance(known, name) <= 3);
  }

  @Override
  public String toString() {
    return "SettingsFile" + values.keySet();
  }

  /** Levenshtein's: insertions, deletions and replacements from one name to the other. */
  private static int distance(String from, String to) {
    int[] row = new int[to.length() + 1];
    Arrays.setAll(row, i -> i);
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[to.length()];
  }
}
