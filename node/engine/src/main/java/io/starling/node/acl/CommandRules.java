package io.starling.node.acl;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a selector allows. The rules are kept rather than their result, so that a
 * category covers the commands that a later release adds.
 */
final class CommandRules {
  static final CommandRules NONE = new CommandRules(List.of(new Rule(false, "@all", null)));

  /**
   * @param name of a command, subcommand or category, in lower case
   */
  private record Rule(boolean allows, String name, @Nullable String firstArgument) {
    boolean overrides(Rule earlier) {
      if (firstArgument != null) {
        return name.equals(earlier.name) && firstArgument.equalsIgnoreCase(earlier.firstArgument);
      }
      return name.equals("@all")
          || name.equals(earlier.name)
          || name.equals(CommandNames.parent(earlier.name))
          || (earlier.firstArgument != null
              && CommandNames.ids(name).intersects(CommandNames.ids(earlier.name)));
    }

    String text() {
      return (allows ? "+" : "-") + name + (firstArgument == null ? "" : "|" + firstArgument);
    }
  }

  private final List<Rule> rules;
  private final BitSet allowed = new BitSet();

  private CommandRules(List<Rule> rules) {
    this.rules = rules;
    for (Rule rule : rules) {
      if (!rule.allows()) {
        allowed.andNot(CommandNames.ids(rule.name()));
      } else if (rule.firstArgument() == null) {
        allowed.or(CommandNames.ids(rule.name()));
      }
    }
  }

  /**
   * Adds a rule that starts with a plus or minus.
   *
   * @param stored whether a node has accepted it already, perhaps one that knows more commands
   */
  CommandRules with(String text, boolean stored) {
    Rule rule = parse(text, stored);
    List<Rule> kept = rules.stream().filter(earlier -> !rule.overrides(earlier)).toList();
    CommandRules without = new CommandRules(kept);
    return !stored && without.implies(rule)
        ? without
        : new CommandRules(Stream.concat(kept.stream(), Stream.of(rule)).toList());
  }

  private boolean implies(Rule rule) {
    BitSet ids = CommandNames.ids(rule.name());
    return !rule.name().startsWith("@")
        && !ids.isEmpty()
        && ids.stream().allMatch(id -> allowed.get(id) == rule.allows());
  }

  private static Rule parse(String text, boolean stored) {
    boolean allows = text.startsWith("+");
    String name = text.substring(1).toLowerCase(Locale.ROOT);
    if (CommandNames.exists(name)) {
      return new Rule(allows, name, null);
    }
    String parent = CommandNames.parent(name);
    if (allows
        && !parent.startsWith("@")
        && CommandNames.exists(parent)
        && CommandNames.ids(parent).cardinality() <= 1) {
      if (parent.contains("|")) {
        throw new RefusedException("Allowing first-arg of a subcommand is not supported");
      }
      String argument = text.substring(text.lastIndexOf('|') + 1);
      if (argument.isEmpty() || RuleText.hasSpace(argument)) {
        throw RuleText.syntaxError();
      }
      return new Rule(true, parent, argument);
    }
    if (!stored) {
      throw new RefusedException("Unknown command or category name in ACL");
    }
    return new Rule(allows, name, null);
  }

  boolean allows(Command command, List<byte[]> arguments) {
    if (allowed.get(command.id()) || command.is(CommandFlag.NO_AUTH)) {
      return true;
    }
    for (Rule rule : rules) {
      String first = rule.firstArgument();
      if (first != null
          && arguments.size() > 1
          && rule.name().equals(command.name())
          && Ascii.spells(arguments.get(1), first)) {
        return true;
      }
    }
    return false;
  }

  boolean allowsAll() {
    return allowed.equals(CommandNames.ids("@all"));
  }

  List<String> words() {
    return rules.stream().map(Rule::text).toList();
  }
}
