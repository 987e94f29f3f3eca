package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.Glob;
import java.util.ArrayList;
import java.util.List;

/** The keys or the channels that a selector allows. */
final class NamePatterns {
  static final int READ = 1;
  static final int WRITE = 2;
  static final int READ_WRITE = READ | WRITE;
  static final NamePatterns NONE = new NamePatterns(List.of());
  static final NamePatterns ALL = NONE.with("*", READ_WRITE);

  private record Grant(String text, Glob glob, int access) {
    boolean gives(int needed) {
      return (access & needed) == needed;
    }
  }

  private final List<Grant> grants;

  /** The access that the pattern {@code *} has; 0 without it. */
  private final int accessToAll;

  private NamePatterns(List<Grant> grants) {
    this.grants = grants;
    this.accessToAll =
        grants.stream().filter(grant -> grant.text().equals("*")).mapToInt(Grant::access).sum();
  }

  NamePatterns with(String text, int access) {
    if (RuleText.hasSpace(text)) {
      throw RuleText.syntaxError();
    }
    List<Grant> next = new ArrayList<>(grants);
    next.replaceAll(grant ->
        grant.text().equals(text) ? new Grant(text, grant.glob(), grant.access() | access) : grant);
    if (next.stream().noneMatch(grant -> grant.text().equals(text))) {
      next.add(new Grant(text, Glob.of(text.getBytes(ISO_8859_1)), access));
    }
    return new NamePatterns(next);
  }

  boolean allowsAll(int needed) {
    return accessToAll != 0 && (accessToAll & needed) == needed;
  }

  /** Whether a single pattern both matches and gives all the needed access. */
  boolean allows(byte[] name, int needed, MatchBudget budget) {
    for (Grant grant : grants) {
      if (budget.matches(grant.glob(), name) && grant.gives(needed)) {
        return true;
      }
    }
    return false;
  }

  boolean containsLiterally(byte[] pattern) {
    return grants.stream().map(Grant::text).anyMatch(new String(pattern, ISO_8859_1)::equals);
  }

  List<String> words(String sigil) {
    return grants.stream().map(grant -> prefix(grant.access()) + sigil + grant.text()).toList();
  }

  private static String prefix(int access) {
    return switch (access) {
      case READ -> "%R";
      case WRITE -> "%W";
      default -> "";
    };
  }
}
