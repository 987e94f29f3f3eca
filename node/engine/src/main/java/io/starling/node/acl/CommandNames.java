package io.starling.node.acl;

import io.starling.node.command.Command;
import io.starling.node.command.table.CommandTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves the commands and categories that rules name. */
final class CommandNames {
  /** Commands of Redis 7.0 that Starling lacks. Rules written for Redis often name them. */
  private static final List<String> ABSENT =
      List.of(
          """
          bgrewriteaof debug dump failover lolwut migrate pfdebug pfselftest
          replicaof restore restore-asking shutdown slaveof
          client|pause client|reply
          client|unpause config|rewrite script|debug
          cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|count-failure-reports
          cluster|delslots cluster|delslotsrange cluster|failover cluster|flushslots cluster|forget
          cluster|links cluster|meet cluster|replicas cluster|replicate cluster|reset
          cluster|saveconfig cluster|set-config-epoch cluster|setslot cluster|slaves
          memory|doctor memory|malloc-stats memory|purge
          module|load module|loadex module|unload
          """
              .strip()
              .split("\\s+", -1));

  private static final BitSet NONE = new BitSet();
  private static final Map<String, BitSet> IDS = index();

  private CommandNames() {}

  private static Map<String, BitSet> index() {
    Map<String, BitSet> ids = new LinkedHashMap<>();
    ABSENT.forEach(name -> ids.put(name, new BitSet()));
    for (Command command : CommandTable.byId()) {
      List<String> names = new ArrayList<>(List.of("@all", command.name(), parent(command.name())));
      command.categories().forEach(category -> names.add("@" + category.redisName()));
      names.forEach(name -> ids.computeIfAbsent(name, _ -> new BitSet()).set(command.id()));
    }
    return ids;
  }

  static boolean exists(String name) {
    return IDS.containsKey(name);
  }

  /** The ids of a command and its subcommands, or of a category. Not to be modified. */
  static BitSet ids(String name) {
    return IDS.getOrDefault(name, NONE);
  }

  /** The name up to its last bar; all of it if it has none. */
  static String parent(String name) {
    int bar = name.lastIndexOf('|');
    return bar < 0 ? name : name.substring(0, bar);
  }
}
