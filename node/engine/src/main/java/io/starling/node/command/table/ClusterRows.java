package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.spec.Tip.MINIMUM_OF_REPLIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Tip.TO_ALL_SHARDS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.Trait;
import java.util.List;

/** The rows of the {@link CommandTable} that concern replicas and slots. */
final class ClusterRows {
  static final List<Command> REPLICATION =
      CommandGroup.GENERIC.of(
          local("wait", 3, CommandFlags.NO_FLAGS)
              .since("3.0.0", "Returns how many replicas hold earlier writes.")
              .tips(TO_ALL_SHARDS, MINIMUM_OF_REPLIES)
              .acl(AclCategory.CONNECTION)
              .traits(Trait.COUNTS_COPIES)
              .syntax("<numreplicas:int> <timeout:int>"),
          Row.connection("waitaof", 4, CommandFlags.NO_FLAGS, Keys.NO_KEYS)
              .since("7.2.0", "Waits until earlier writes are on the disks of a majority.")
              .tips(TO_ALL_SHARDS, MINIMUM_OF_REPLIES)
              .acl(AclCategory.CONNECTION)
              .traits(Trait.COUNTS_COPIES)
              .syntax("<numlocal:int> <numreplicas:int> <timeout:int>"));

  static final List<Command> ROWS =
      CommandGroup.CLUSTER.of(
          container("cluster", clusterSubcommands())
              .since("3.0.0", "Cluster commands.")
              .aclFromFlags(),
          local("readonly", 1, ANY_TIME.and(FAST))
              .since("3.0.0", "Allows reads from any replica.")
              .noTips()
              .acl(AclCategory.CONNECTION),
          local("readwrite", 1, ANY_TIME.and(FAST))
              .since("3.0.0", "Restricts reads to primaries.")
              .noTips()
              .acl(AclCategory.CONNECTION),
          local("asking", 1, flags(FAST))
              .since("3.0.0", "Precedes a command redirected by ASK.")
              .noTips()
              .acl(AclCategory.CONNECTION));

  private ClusterRows() {}

  private static Row[] clusterSubcommands() {
    return new Row[] {
      local("cluster|info", 2, flags(STALE))
          .since("3.0.0", "Reports the cluster state.")
          .tips(OUTPUT_VARIES),
      local("cluster|nodes", 2, flags(STALE))
          .since("3.0.0", "Lists the nodes and their slots, as text.")
          .tips(OUTPUT_VARIES),
      local("cluster|slots", 2, flags(STALE))
          .since("3.0.0", "Maps slot ranges to nodes.")
          .tips(OUTPUT_VARIES),
      local("cluster|shards", 2, flags(STALE))
          .since("7.0.0", "Groups nodes by the slots they serve.")
          .tips(OUTPUT_VARIES),
      local("cluster|myid", 2, flags(STALE)).since("3.0.0", "Returns this node's id.").noTips(),
      local("cluster|myshardid", 2, flags(STALE))
          .since("7.2.0", "Returns the id of the shard that this node leads.")
          .noTips(),
      local("cluster|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips(),
      local("cluster|keyslot", 3, flags(STALE))
          .since("3.0.0", "Returns the hash slot of a key.")
          .noTips()
          .syntax("<key>"),
      local("cluster|countkeysinslot", 3, flags(STALE))
          .since("3.0.0", "Counts the keys in a slot.")
          .noTips()
          .syntax("<slot:int>"),
      local("cluster|getkeysinslot", 4, flags(STALE))
          .since("3.0.0", "Returns keys in a slot.")
          .tips(OUTPUT_VARIES)
          .syntax("<slot:int> <count:int>")
    };
  }
}
