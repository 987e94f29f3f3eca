package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The commands that feature level 1 permits: those that store and send nothing that release
 * 8ebb6821 cannot handle. Commands on data are refused unless they are listed here.
 */
public final class LevelOneCommands {
  public static final Reply REFUSAL = Reply.failure(ErrorCode.ERR, NodeLevel.REFUSAL);

  private static final Set<String> ON_DATA =
      words(
          """
      append dbsize decr decrby del exists expire expireat expiretime flushall flushdb get
      getdel getex getrange getset incr incrby incrbyfloat keys memory|usage mget mset msetnx
      persist pexpire pexpireat pexpiretime psetex pttl randomkey scan set setex setnx setrange
      strlen substr touch ttl type unlink segment.count segment.count-in-slot segment.flush
      segment.flushall segment.keys-in-slot segment.random segment.scan segment.stats
      """);

  /** The groups and names of connection commands that involve other nodes. */
  private static final Set<String> CLUSTER_WIDE =
      words("pubsub scripting watch acl|setuser acl|deluser acl|load");

  private LevelOneCommands() {}

  public static boolean contains(Command command) {
    if (ON_DATA.contains(command.name())) {
      return true;
    }
    return command.scope() instanceof ExecutionScope.ByConnection
        && !command.is(CommandFlag.WRITE)
        && !command.is(CommandFlag.READONLY)
        && !CLUSTER_WIDE.contains(command.name())
        && !CLUSTER_WIDE.contains(command.description().group());
  }

  private static Set<String> words(String text) {
    return new LinkedHashSet<>(List.of(text.strip().split("\\s+")));
  }
}
