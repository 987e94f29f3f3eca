package io.starling.node.command.engine;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a library declares about one of its functions. */
public record FunctionInfo(String name, @Nullable String description, Set<ScriptFlag> flags) {
  public static final String INVALID_NAME =
      "Library names can only contain letters, numbers, or underscores(_) and must be at least one"
          + " character long";

  /** Whether a function or library may have this name. */
  public static boolean isValidName(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c > 'z' || !(c == '_' || Character.isLetterOrDigit(c))) {
        return false;
      }
    }
    return !name.isEmpty();
  }
}
