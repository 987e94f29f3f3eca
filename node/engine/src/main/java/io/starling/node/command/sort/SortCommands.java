package io.starling.node.command.sort;

import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.AclCategory.DANGEROUS;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.ReplyExtent.COUNT_OR_ALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.KeySpec;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.WriteKind;
import io.starling.storage.id.HashSlot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of the command table for sorting. */
public final class SortCommands {
  private static final Keys SOURCE =
      key(READ).andPatterns(arguments -> patternOption(arguments) != null);

  public static final List<Command> ROWS =
      CommandGroup.GENERIC.of(
          row(
                  "sort",
                  -2,
                  GROW_SLOW,
                  SOURCE.andParsed(SortCommands::keysOf, KeySpec.unknown(OVERWRITE)),
                  Sort::sort)
              .since("1.0.0", "Sorts a list, set or sorted set, and may store the result.")
              .reply(COUNT_OR_ALL, NO_TIPS)
              .acl(AclCategory.SET, AclCategory.SORTEDSET, AclCategory.LIST, DANGEROUS)
              .writeKind(WriteKind.PLAIN)
              .onClusterPort(SortCommands::refusalInCluster)
              .syntax(
                  "<key> [BY <pattern>] [LIMIT <offset:int> <count:int>] [(GET <pattern>)"
                      + " ...] [ASC|DESC] [ALPHA] [STORE <destination:key>]"),
          row("sort_ro", -2, READ_SLOW, SOURCE, Sort::sortReadOnly)
              .since("7.0.0", "Sorts a list, set or sorted set.")
              .reply(COUNT_OR_ALL, NO_TIPS)
              .acl(AclCategory.SET, AclCategory.SORTEDSET, AclCategory.LIST, DANGEROUS)
              .onClusterPort(SortCommands::refusalInCluster)
              .syntax(
                  "<key> [BY <pattern>] [LIMIT <offset:int> <count:int>] [(GET <pattern>)"
                      + " ...] [ASC|DESC] [ALPHA]"));

  private SortCommands() {}

  /**
   * The option that reads keys which the command does not name: BY, GET, or null. Refuses bad
   * syntax.
   */
  public static @Nullable String patternOption(List<byte[]> arguments) {
    return SortOptions.parse(arguments, /* mayStore= */ true).patternOption();
  }

  private static @Nullable String refusalInCluster(List<byte[]> arguments) {
    String option =
        SortOptions.parse(arguments, /* mayStore= */ true)
            .optionBeyond(HashSlot.of(arguments.get(1)));
    return option == null ? null : option + " option of SORT denied in Cluster mode.";
  }

  private static List<byte[]> keysOf(List<byte[]> arguments) {
    try {
      byte[] store = SortOptions.parse(arguments, /* mayStore= */ true).store();
      return store == null ? List.of(arguments.get(1)) : List.of(arguments.get(1), store);
    } catch (RefusedException malformed) {
      return List.of(arguments.get(1));
    }
  }
}
