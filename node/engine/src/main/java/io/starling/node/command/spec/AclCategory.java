package io.starling.node.command.spec;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The categories of ACL CAT, in its order. */
public enum AclCategory {
  KEYSPACE,
  READ,
  WRITE,
  SET,
  SORTEDSET,
  LIST,
  HASH,
  STRING,
  BITMAP,
  HYPERLOGLOG,
  GEO,
  STREAM,
  PUBSUB,
  ADMIN,
  FAST,
  SLOW,
  BLOCKING,
  DANGEROUS,
  CONNECTION,
  TRANSACTION,
  SCRIPTING;

  public String redisName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Finds a category by its name in any case. */
  public static Optional<AclCategory> named(String name) {
    return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }

  /** The categories of a command follow from its flags and its group. */
  public static Set<AclCategory> of(Command command) {
    EnumSet<AclCategory> categories = EnumSet.of(command.is(CommandFlag.FAST) ? FAST : SLOW);
    categories.addAll(bySubject(command));
    for (CommandFlag flag : command.flags()) {
      categories.addAll(
          switch (flag) {
            case WRITE -> List.of(WRITE);
            case READONLY -> categories.contains(SCRIPTING) ? List.of() : List.of(READ);
            case ADMIN -> List.of(ADMIN, DANGEROUS);
            case PUBSUB -> List.of(PUBSUB);
            case BLOCKING -> List.of(BLOCKING);
            default -> List.of();
          });
    }
    return categories;
  }

  private static List<AclCategory> bySubject(Command command) {
    return switch (command.name().split("\\|", 2)[0]) {
      case "asking", "command", "readonly", "readwrite", "wait" -> List.of(CONNECTION);
      case "flushall", "flushdb", "swapdb", "restore", "keys" -> List.of(KEYSPACE, DANGEROUS);
      case "sort", "sort_ro" -> List.of(SET, SORTEDSET, LIST, DANGEROUS);
      case "loadkeys", "loadpiece", "loadend" -> List.of(KEYSPACE, DANGEROUS);
      case "dbsize" -> List.of(KEYSPACE);
      case "info" -> List.of(DANGEROUS);
      case "role" -> List.of(ADMIN, DANGEROUS);
      default -> command.isContainer() ? List.of() : byGroup(command.description().group());
    };
  }

  private static List<AclCategory> byGroup(String group) {
    return switch (group) {
      case "generic" -> List.of(KEYSPACE);
      case "sorted-set" -> List.of(SORTEDSET);
      case "transactions" -> List.of(TRANSACTION);
      case "pubsub" -> List.of();
      default -> named(group).stream().toList();
    };
  }
}
