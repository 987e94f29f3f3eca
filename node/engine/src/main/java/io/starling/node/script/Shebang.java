package io.starling.node.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.ScriptFlag;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a first line such as {@code #!lua flags=no-writes}, or refuses it. */
public final class Shebang {
  private static final int LENGTH_MAX = 1024;

  private Shebang() {}

  /** Null if the script has no shebang. */
  static @Nullable Set<ScriptFlag> scriptFlags(byte[] source) {
    if (!isPresent(source)) {
      return null;
    }
    List<String> words = words(source, "Invalid script shebang");
    if (!words.getFirst().equals("#!lua")) {
      throw new RefusedException("Unexpected engine in script shebang: " + words.getFirst());
    }
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    for (String option : words.subList(1, words.size())) {
      if (!option.startsWith("flags=")) {
        throw new RefusedException("Unknown lua shebang option: " + option);
      }
      for (String name : value(option).isEmpty() ? new String[0] : value(option).split(",", -1)) {
        flags.add(
            ScriptFlag.named(name)
                .orElseThrow(
                    () -> new RefusedException("Unexpected flag in script shebang: " + name)));
      }
    }
    return flags;
  }

  public static String libraryName(byte[] source) {
    if (!isPresent(source)) {
      throw new RefusedException("Missing library metadata");
    }
    List<String> words = words(source, "Invalid library metadata");
    String name = null;
    for (String option : words.subList(1, words.size())) {
      if (!option.toLowerCase(Locale.ROOT).startsWith("name=")) {
        throw new RefusedException("Invalid metadata value given: " + option);
      }
      if (name != null) {
        throw new RefusedException(
            "Invalid metadata value, name argument was given multiple times");
      }
      name = value(option);
    }
    if (name == null) {
      throw new RefusedException("Library name was not given");
    }
    if (!FunctionInfo.isValidName(name)) {
      throw new RefusedException(FunctionInfo.INVALID_NAME);
    }
    if (!words.getFirst().equalsIgnoreCase("#!lua")) {
      throw new RefusedException("Engine '" + words.getFirst().substring(2) + "' not found");
    }
    return name;
  }

  private static boolean isPresent(byte[] source) {
    return source.length >= 2 && source[0] == '#' && source[1] == '!';
  }

  private static List<String> words(byte[] source, String refusal) {
    String start = new String(source, 0, Math.min(source.length, LENGTH_MAX), UTF_8);
    int end = start.indexOf('\n');
    if (end < 0) {
      throw new RefusedException(refusal);
    }
    return List.of(start.substring(0, end).strip().split("\\s+", -1));
  }

  private static String value(String option) {
    return option.substring(option.indexOf('=') + 1).replaceFirst("^([\"'])(.*)\\1$", "$2");
  }
}
