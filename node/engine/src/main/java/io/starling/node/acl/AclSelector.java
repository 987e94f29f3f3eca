package io.starling.node.acl;

import static io.starling.node.acl.NamePatterns.READ;
import static io.starling.node.acl.NamePatterns.READ_WRITE;
import static io.starling.node.acl.NamePatterns.WRITE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.spec.Channels;
import io.starling.node.command.spec.KeyUsage;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of permissions. A call is allowed if one selector allows its command and all its keys and
 * channels.
 */
public final class AclSelector {
  static final AclSelector NONE =
      new AclSelector(CommandRules.NONE, NamePatterns.NONE, NamePatterns.NONE);

  private static final String AFTER_STAR =
      "Adding a pattern after the * pattern (or the 'all%1$s' flag) is not valid and does not have"
          + " any effect. Try 'reset%1$s' to start with an empty list of %2$s";

  private final CommandRules commands;
  private final NamePatterns keys;
  private final NamePatterns channels;

  private AclSelector(CommandRules commands, NamePatterns keys, NamePatterns channels) {
    this.commands = commands;
    this.keys = keys;
    this.channels = channels;
  }

  /**
   * Applies one rule, which is not empty.
   *
   * @param stored whether a node has accepted it already
   */
  AclSelector with(String rule, boolean stored) {
    return switch (rule.toLowerCase(Locale.ROOT)) {
      case "allkeys", "~*" -> new AclSelector(commands, NamePatterns.ALL, channels);
      case "resetkeys" -> new AclSelector(commands, NamePatterns.NONE, channels);
      case "allchannels", "&*" -> new AclSelector(commands, keys, NamePatterns.ALL);
      case "resetchannels" -> new AclSelector(commands, keys, NamePatterns.NONE);
      case "allcommands" -> with("+@all", stored);
      case "nocommands" -> with("-@all", stored);
      default ->
          switch (rule.charAt(0)) {
            case '+', '-' -> new AclSelector(commands.with(rule, stored), keys, channels);
            case '~', '%' -> withKeys(rule, stored);
            case '&' -> withChannels(rule);
            default -> throw RuleText.syntaxError();
          };
    };
  }

  private AclSelector withKeys(String rule, boolean stored) {
    if (!stored && keys.equals(NamePatterns.ALL)) {
      throw new RefusedException(AFTER_STAR.formatted("keys", "patterns"));
    }
    int tilde = rule.indexOf('~');
    String prefix = rule.substring(0, tilde + 1).toUpperCase(Locale.ROOT);
    if (!prefix.matches("(%[RW]+)?~")) {
      throw RuleText.syntaxError();
    }
    int access =
        tilde == 0
            ? READ_WRITE
            : (prefix.contains("R") ? READ : 0) | (prefix.contains("W") ? WRITE : 0);
    return new AclSelector(commands, keys.with(rule.substring(tilde + 1), access), channels);
  }

  private AclSelector withChannels(String rule) {
    if (channels.allowsAll(READ_WRITE)) {
      throw new RefusedException(AFTER_STAR.formatted("channels", "channels"));
    }
    return new AclSelector(commands, keys, channels.with(rule.substring(1), READ_WRITE));
  }

  @Nullable Denial check(Command command, List<byte[]> arguments, MatchBudget budget) {
    if (!commands.allows(command, arguments)) {
      return Denial.of(command);
    }
    if (command.is(CommandFlag.PUBSUB)) {
      return checkChannels(command, arguments, budget);
    }
    if (keys.allowsAll(READ_WRITE)) {
      return null;
    }
    List<byte[]> named = command.keys().viewOf(arguments);
    for (int i = 0; i < named.size(); i++) {
      KeyUsage usage = command.keys().usageOf(arguments, i);
      int needed = (usage.reads() ? READ : 0) | (usage.writes() ? WRITE : 0);
      if (!keys.allows(named.get(i), needed, budget)) {
        return new Denial(Denial.Reason.KEY, named.get(i), i);
      }
    }
    return null;
  }

  private @Nullable Denial checkChannels(
      Command command, List<byte[]> arguments, MatchBudget budget) {
    int last =
        switch (command.channels()) {
          case NONE -> 0;
          case FIRST -> 1;
          case ALL, PATTERNS -> arguments.size() - 1;
        };
    for (int i = 1; i <= last; i++) {
      if (!allowsChannel(arguments.get(i), command.channels() == Channels.PATTERNS, budget)) {
        return new Denial(Denial.Reason.CHANNEL, arguments.get(i), i);
      }
    }
    return null;
  }

  boolean allowsChannel(byte[] name, boolean isPattern, MatchBudget budget) {
    return channels.allowsAll(READ_WRITE)
        || (isPattern
            ? channels.containsLiterally(name)
            : channels.allows(name, READ_WRITE, budget));
  }

  boolean readsAllKeys() {
    return keys.allowsAll(READ);
  }

  boolean isUnrestricted() {
    return commands.allowsAll() && keys.allowsAll(READ_WRITE) && channels.allowsAll(READ_WRITE);
  }

  public List<String> commandRules() {
    return commands.words();
  }

  public List<String> keyRules() {
    return keys.words("~");
  }

  public List<String> channelRules() {
    return channels.words("&");
  }

  List<String> rules() {
    List<String> reset = channels.allowsAll(READ_WRITE) ? List.of() : List.of("resetchannels");
    return Stream.of(keyRules(), reset, channelRules(), commandRules())
        .flatMap(List::stream)
        .toList();
  }
}
