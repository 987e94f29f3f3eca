package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.argument.RefusedException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Applies the rules of ACL SETUSER. The catalog stores a user as its id and its rules, one a line.
 *
 * @param blank what a new selector starts as
 * @param stored whether the rules come from the catalog
 */
record UserRules(AclSelector blank, boolean stored) {
  static byte[] encode(AclUser user) {
    return (user.id() + "\n" + String.join("\n", user.rules())).getBytes(ISO_8859_1);
  }

  /** A user that this release cannot read is disabled and has no permissions. */
  static AclUser decode(byte[] bytes) {
    List<String> lines = List.of(new String(bytes, ISO_8859_1).split("\n", -1));
    try {
      AclUser user = AclUser.blank(Long.parseLong(lines.getFirst()), AclSelector.NONE);
      return new UserRules(AclSelector.NONE, true).applyAll(user, lines.subList(1, lines.size()));
    } catch (RefusedException | NumberFormatException unreadable) {
      return AclUser.blank(0, AclSelector.NONE);
    }
  }

  AclUser applyAll(AclUser user, List<String> words) {
    AclUser edited = user;
    for (String rule : RuleText.joinSelectors(words)) {
      try {
        edited = apply(edited, rule);
      } catch (RefusedException invalid) {
        throw new RefusedException(
            "Error in ACL SETUSER modifier '" + RuleText.echo(rule) + "': " + invalid.text());
      }
    }
    return edited;
  }

  private AclUser apply(AclUser user, String rule) {
    String word = rule.toLowerCase(Locale.ROOT);
    List<AclSelector> selectors = user.selectors();
    return switch (word) {
      case "" -> user;
      case "on", "off" ->
          new AclUser(
              user.id(), word.equals("on"), user.payloadFlag(), user.passwords(), selectors);
      case "sanitize-payload", "skip-sanitize-payload" ->
          new AclUser(user.id(), user.enabled(), word, user.passwords(), selectors);
      case "nopass" -> user.withPasswords(Passwords.ANY);
      case "resetpass" -> user.withPasswords(Passwords.NONE);
      case "clearselectors" -> user.withSelectors(Stream.of(selectors.getFirst()));
      case "reset" -> apply(AclUser.blank(user.id(), blank), "sanitize-payload");
      default ->
          switch (rule.charAt(0)) {
            case '>', '<', '#', '!' -> user.withPasswords(user.passwords().with(rule));
            case '(' ->
                user.withSelectors(Stream.concat(selectors.stream(), Stream.of(selector(rule))));
            default ->
                user.withSelectors(
                    Stream.concat(
                        Stream.of(selectors.getFirst().with(rule, stored)),
                        selectors.stream().skip(1)));
          };
    };
  }

  private AclSelector selector(String parenthesized) {
    AclSelector selector = blank;
    for (String rule : parenthesized.substring(1, parenthesized.length() - 1).split(" ", -1)) {
      selector = rule.isEmpty() ? selector : selector.with(rule, stored);
    }
    return selector;
  }
}
