package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.RefusedException;
import java.util.ArrayList;
import java.util.List;

/** The lexical rules and limits of ACL SETUSER. */
final class RuleText {
  /** In one call, and in one user, counting those inside selectors. */
  private static final int RULES_MAX = 2_048;

  private static final int BYTES_MAX = 256 << 10;
  private static final int ECHOED_BYTES_MAX = 256;

  private RuleText() {}

  static boolean hasSpace(String text) {
    return text.chars().anyMatch(c -> c == 0 || c == ' ' || (c >= '\t' && c <= '\r'));
  }

  static RefusedException syntaxError() {
    return new RefusedException("Syntax error");
  }

  /** A rule as an error may show it. Clients log errors, so it stops at a password. */
  static String echo(String rule) {
    return CommandErrors.echo(
        rule.replaceFirst("(?s)((^|[ (])[<>]).*", "$1...").getBytes(ISO_8859_1), ECHOED_BYTES_MAX);
  }

  static void requireWithinLimits(List<String> rules) {
    if (rules.stream().mapToLong(String::length).sum() > BYTES_MAX
        || rules.size() + rules.stream().flatMapToInt(String::chars).filter(c -> c == ' ').count()
            > RULES_MAX) {
      throw new RefusedException(
          "a user is limited to " + RULES_MAX + " rules and " + BYTES_MAX + " bytes");
    }
  }

  /** Joins the arguments of each selector that spans several. */
  static List<String> joinSelectors(List<String> words) {
    List<String> rules = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < words.size(); i++) {
      if (!words.get(start).startsWith("(") || words.get(i).endsWith(")")) {
        rules.add(String.join(" ", words.subList(start, i + 1)));
        start = i + 1;
      }
    }
    if (start < words.size()) {
      throw new RefusedException(
          "Unmatched parenthesis in acl selector starting at '" + echo(words.get(start)) + "'.");
    }
    return rules;
  }
}
