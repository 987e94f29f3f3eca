package io.starling.node.command.script;

import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_MANDATORY_KEYS;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.SKIP_MONITOR;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Keys.countedKeys;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.ALL_SUCCEEDED;
import static io.starling.node.command.spec.Tip.AND_OF_REPLIES;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.ONE_SUCCEEDED;
import static io.starling.node.command.spec.Tip.ORDER_VARIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Tip.SPECIAL_RESPONSE;
import static io.starling.node.command.spec.Tip.TO_ALL_NODES;
import static io.starling.node.command.spec.Tip.TO_ALL_SHARDS;
import static io.starling.node.command.spec.Trait.CARRIES_SCRIPT_SOURCE;
import static io.starling.node.command.spec.Trait.NAMES_SCRIPT_BY_DIGEST;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.Row;
import io.starling.node.command.script.ScriptEvaluator.Lookup;
import io.starling.node.command.spec.Trait;
import java.util.List;

/** The rows of EVAL, FCALL, SCRIPT and FUNCTION. */
public final class ScriptCommands {
  private static final CommandFlags RUNNING =
      flags(NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS);

  private static final String KEYS_AND_ARGUMENTS = " <numkeys:int> [<key> ...] [<arg> ...]";

  private ScriptCommands() {}

  public static List<Command> rows(NestedEvaluator nested) {
    return CommandGroup.SCRIPTING.of(
        running("eval", new ScriptEvaluator(nested, Lookup.SOURCE, false))
            .since("2.6.0", "Runs a Lua script.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<script>" + KEYS_AND_ARGUMENTS)
            .traits(CARRIES_SCRIPT_SOURCE),
        running("eval_ro", new ScriptEvaluator(nested, Lookup.SOURCE, true))
            .since("7.0.0", "Runs a Lua script that may only read.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<script>" + KEYS_AND_ARGUMENTS)
            .traits(CARRIES_SCRIPT_SOURCE),
        running("evalsha", new ScriptEvaluator(nested, Lookup.DIGEST, false))
            .since("2.6.0", "Runs a known script.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<digest>" + KEYS_AND_ARGUMENTS)
            .traits(NAMES_SCRIPT_BY_DIGEST),
        running("evalsha_ro", new ScriptEvaluator(nested, Lookup.DIGEST, true))
            .since("7.0.0", "Runs a known script that may only read.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<digest>" + KEYS_AND_ARGUMENTS)
            .traits(NAMES_SCRIPT_BY_DIGEST),
        running("fcall", new ScriptEvaluator(nested, Lookup.FUNCTION, false))
            .since("7.0.0", "Runs a function of a library.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<function>" + KEYS_AND_ARGUMENTS),
        running("fcall_ro", new ScriptEvaluator(nested, Lookup.FUNCTION, true))
            .since("7.0.0", "Runs a function that has the flag no-writes.")
            .reply(UNKNOWN, NO_TIPS)
            .syntax("<function>" + KEYS_AND_ARGUMENTS),
        container("script", scriptSubcommands()).since("2.6.0", "Manages the scripts of EVALSHA."),
        container("function", functionSubcommands()).since("7.0.0", "Manages function libraries."));
  }

  private static Row[] scriptSubcommands() {
    return new Row[] {
      connection("script|load", 3, flags(NOSCRIPT, STALE), NO_KEYS)
          .since("2.6.0", "Stores a script on all nodes and returns its digest.")
          .tips(TO_ALL_NODES, ALL_SUCCEEDED)
          .syntax("<source>")
          .traits(Trait.LOADS_SCRIPT),
      connection("script|exists", -3, flags(NOSCRIPT), NO_KEYS)
          .since("2.6.0", "Tells which digests this node knows.")
          .tips(TO_ALL_SHARDS, AND_OF_REPLIES)
          .syntax("<digest> [<digest> ...]"),
      connection("script|flush", -2, flags(NOSCRIPT), NO_KEYS)
          .since("2.6.0", "Removes all scripts from all nodes.")
          .tips(TO_ALL_NODES, ALL_SUCCEEDED)
          .syntax("[ASYNC|SYNC]"),
      connection("script|kill", 2, flags(NOSCRIPT, ALLOW_BUSY), NO_KEYS)
          .since("2.6.0", "Answers NOTBUSY: a long script is stopped automatically.")
          .tips(TO_ALL_SHARDS, ONE_SUCCEEDED),
      connection("script|debug", 3, flags(NOSCRIPT), NO_KEYS)
          .since("3.2.0", "Accepts only NO: there is no debugger.")
          .noTips()
          .syntax("NO"),
      connection("script|help", 2, ANY_TIME, NO_KEYS)
          .since("5.0.0", "Lists the subcommands.")
          .noTips()
    };
  }

  private static Row[] functionSubcommands() {
    return new Row[] {
      connection("function|load", -3, flags(WRITE, DENYOOM, NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Stores a library on all nodes.")
          .noTips()
          .syntax("[REPLACE] <source>"),
      connection("function|list", -2, flags(NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Lists libraries and their functions.")
          .tips(ORDER_VARIES)
          .syntax("[LIBRARYNAME <pattern>] [WITHCODE]"),
      connection("function|delete", 3, flags(WRITE, NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Removes a library.")
          .noTips()
          .syntax("<library>"),
      connection("function|flush", -2, flags(WRITE, NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Removes all libraries.")
          .tips(TO_ALL_SHARDS, ALL_SUCCEEDED)
          .syntax("[ASYNC|SYNC]"),
      connection("function|dump", 2, flags(NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Returns all libraries as a payload for RESTORE.")
          .noTips(),
      connection("function|restore", -3, flags(WRITE, DENYOOM, NOSCRIPT), NO_KEYS)
          .since("7.0.0", "Stores the libraries of a payload.")
          .noTips()
          .syntax("<payload> [APPEND|REPLACE|FLUSH]"),
      connection("function|stats", 2, flags(NOSCRIPT, ALLOW_BUSY), NO_KEYS)
          .since("7.0.0", "Counts libraries and functions.")
          .tips(OUTPUT_VARIES, TO_ALL_SHARDS, SPECIAL_RESPONSE),
      connection("function|kill", 2, flags(NOSCRIPT, ALLOW_BUSY), NO_KEYS)
          .since("7.0.0", "Answers NOTBUSY: a long function is stopped automatically.")
          .tips(TO_ALL_SHARDS, ONE_SUCCEEDED),
      connection("function|help", 2, ANY_TIME, NO_KEYS)
          .since("7.0.0", "Lists the subcommands.")
          .noTips()
    };
  }

  private static Row.Undescribed<Row.WithoutReply> running(String name, ScriptEvaluator evaluator) {
    return evaluator.readOnly()
        ? row(name, -3, RUNNING.and(READONLY), countedKeys(2, READ), evaluator)
        : row(name, -3, RUNNING, countedKeys(2, READ_AND_UPDATE), evaluator);
  }
}
