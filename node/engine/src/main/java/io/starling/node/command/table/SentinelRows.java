package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.spec.Tip;
import java.util.List;

/**
 * The rows of the {@link CommandTable} with which clients find a node as they would through Redis
 * Sentinel.
 */
final class SentinelRows {

  private static final CommandFlags FLAGS = CommandFlags.ANY_TIME.and(CommandFlag.NOSCRIPT);

  static final List<Command> ROWS =
      CommandGroup.CONNECTION.of(
          Row.container(
                  "sentinel",
                  ofService(
                      "get-master-addr-by-name",
                      "2.8.4",
                      "Returns the address of a service's node."),
                  ofService("master", "2.8.4", "Describes the node of a service."),
                  Row.local("sentinel|masters", 2, FLAGS)
                      .since("2.8.4", "Describes the nodes of the configured services.")
                      .tips(Tip.OUTPUT_VARIES),
                  ofService("sentinels", "2.8.4", "Describes the other nodes."),
                  ofService(
                      "replicas",
                      "5.0.0",
                      "Describes the other nodes as replicas, if sentinel-port is set."),
                  ofService("slaves", "2.8.0", "The same as REPLICAS."),
                  Row.local("sentinel|myid", 2, FLAGS)
                      .since("6.2.0", "Returns this node's ID.")
                      .noTips(),
                  Row.local("sentinel|help", 2, FLAGS)
                      .since("6.2.0", "Lists the subcommands.")
                      .noTips())
              .since("2.8.4", "Discovery commands."));

  private SentinelRows() {}

  private static Row ofService(String name, String since, String summary) {
    return Row.local("sentinel|" + name, 3, FLAGS)
        .since(since, summary)
        .tips(Tip.OUTPUT_VARIES)
        .syntax("<name>");
  }
}
