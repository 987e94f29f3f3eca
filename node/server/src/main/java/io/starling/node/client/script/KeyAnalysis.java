package io.starling.node.client.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.table.CommandTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognises Lua sources whose commands use declared keys only: each command is a literal, and each
 * key is {@code KEYS[i]} or a local variable that is bound once, to that.
 *
 * <p>It reads tokens, not syntax, and answers no to what it does not know. The primary still checks
 * every key, so a source that misleads it gets an error and never a wrong result.
 */
final class KeyAnalysis {
  private static final int SOURCE_BYTES_MAX = 16 << 10;
  private static final int TARGET_TOKENS_MAX = 64;

  /** A long string or comment, a line comment, a string, a word, or an operator. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(?:--)?\\[(=*+)\\[.*?(?:]\\1]|\\z)|--[^\\n]*+"
              + "|'(?:[^'\\\\]++|\\\\.)*+'?|\"(?:[^\"\\\\]++|\\\\.)*+\"?"
              + "|\\w++|[=~<>]=|\\.++|\\S");

  private final List<String> tokens;
  private final Map<String, Integer> bindings = new TreeMap<>();
  private final Set<String> keyVariables = new TreeSet<>();

  private KeyAnalysis(String source) {
    tokens =
        TOKEN
            .matcher(source)
            .results()
            .map(MatchResult::group)
            .filter(token -> !token.startsWith("--"))
            .toList();
  }

  static boolean usesDeclaredKeysOnly(byte[] source) {
    return source.length <= SOURCE_BYTES_MAX
        && new KeyAnalysis(new String(source, ISO_8859_1)).passes();
  }

  private boolean passes() {
    countBindings();
    IntStream.range(0, tokens.size())
        .filter(this::declaresKeyVariable)
        .forEach(at -> keyVariables.add(token(at + 1)));
    return !bindings.containsKey("KEYS")
        && IntStream.range(0, tokens.size()).allMatch(this::isHarmless);
  }

  /** Counts parameters, loop variables and the targets of assignments. */
  private void countBindings() {
    boolean inSignature = false;
    for (int at = 0; at < tokens.size(); at++) {
      inSignature = is(at, "function") || (inSignature && !is(at, ")"));
      if (inSignature) {
        bindings.merge(token(at), 1, Integer::sum);
      } else if (is(at, "=", "in")) {
        int next = at;
        do {
          int target = next - (is(next - 1, "]") ? 4 : is(next - 2, ".") ? 3 : 1);
          bindings.merge(token(target), 1, Integer::sum);
          next = target - 1;
        } while (is(next, ",") && at - next < TARGET_TOKENS_MAX);
      }
    }
  }

  private boolean declaresKeyVariable(int at) {
    return is(at, "local")
        && is(at + 2, "=")
        && isElementOfKeys(at + 3)
        && token(at + 7).matches(";|\\w+")
        && !is(at + 7, "and", "or")
        && bindings.getOrDefault(token(at + 1), 0) == 1;
  }

  private boolean isHarmless(int at) {
    return switch (token(at)) {
      case "_G", "_ENV", "getfenv", "setfenv", "load", "loadstring" -> false;
      case "KEYS" -> isElementOfKeys(at) || is(at - 1, "#");
      case "redis" ->
          is(at + 1, ".")
              && (!is(at + 2, "call", "pcall") || (is(at + 3, "(") && isLocalCall(at + 4)));
      default -> true;
    };
  }

  private boolean isLocalCall(int nameAt) {
    String literal = token(nameAt);
    if (!literal.matches("['\"]\\w+['\"]") || !is(nameAt + 1, ",", ")")) {
      return false;
    }
    Command command =
        CommandTable.find(literal.substring(1, literal.length() - 1).getBytes(ISO_8859_1));
    if (command == null || command.isContainer() || command.keys().patterns() != null) {
      return false;
    }
    return command.scope() instanceof ExecutionScope.ByConnection
        || passesDeclaredKeys(command.keys(), nameAt + 1);
  }

  private boolean passesDeclaredKeys(Keys range, int afterName) {
    if (range.finder() != null || range.first() != 1) {
      return false;
    }
    int at = afterName;
    for (int passed = 0; passed != range.last() && is(at, ","); passed++) {
      if (isElementOfKeys(at + 1)) {
        at += 5;
      } else if (keyVariables.contains(token(at + 1))) {
        at += 2;
      } else {
        return false;
      }
    }
    return is(at, ",", ")");
  }

  private boolean isElementOfKeys(int at) {
    return is(at, "KEYS") && is(at + 1, "[") && is(at + 3, "]");
  }

  private boolean is(int at, String... anyOf) {
    return Arrays.asList(anyOf).contains(token(at));
  }

  private String token(int at) {
    return at >= 0 && at < tokens.size() ? tokens.get(at) : "";
  }
}
