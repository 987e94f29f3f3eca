package io.starling.node.command.script;

import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_MANDATORY_KEYS;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.SKIP_MONITOR;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlag.WRITE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.KeyRange;
import io.starling.node.command.NestedEvaluator;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The rows of EVAL, FCALL, SCRIPT and FUNCTION. */
public final class ScriptCommands {
  private static final KeyRange KEYS = KeyRange.NONE.andCountedAt(2);

  private static final CommandGroup GROUP = new CommandGroup("scripting");

  private ScriptCommands() {}

  public static List<Command> rows(NestedEvaluator nested) {
    return List.of(
        running("eval", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.SOURCE, false))
            .since("2.6.0", "Runs a Lua script."),
        running("eval_ro", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.SOURCE, true))
            .since("7.0.0", "Runs a Lua script that may only read."),
        running("evalsha", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.DIGEST, false))
            .since("2.6.0", "Runs a known script."),
        running("evalsha_ro", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.DIGEST, true))
            .since("7.0.0", "Runs a known script that may only read."),
        running("fcall", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.FUNCTION, false))
            .since("7.0.0", "Runs a function of a library."),
        running("fcall_ro", new ScriptEvaluator(nested, ScriptEvaluator.Lookup.FUNCTION, true))
            .since("7.0.0", "Runs a function that has the flag no-writes."),
        local("script", -2).since("2.6.0", "Manages the scripts of EVALSHA.").with(script()),
        local("function", -2).since("7.0.0", "Manages function libraries.").with(function()));
  }

  private static List<Command> script() {
    return List.of(
        local("script|load", 3, NOSCRIPT, STALE)
            .since("2.6.0", "Stores a script on all nodes and returns its digest."),
        local("script|exists", -3, NOSCRIPT).since("2.6.0", "Tells which digests this node knows."),
        local("script|flush", -2, NOSCRIPT).since("2.6.0", "Removes all scripts from all nodes."),
        local("script|kill", 2, NOSCRIPT, ALLOW_BUSY)
            .since("2.6.0", "Answers NOTBUSY: a long script is stopped automatically."),
        local("script|debug", 3, NOSCRIPT).since("3.2.0", "Accepts only NO: there is no debugger."),
        local("script|help", 2, LOADING, STALE).since("5.0.0", "Lists the subcommands."));
  }

  private static List<Command> function() {
    return List.of(
        local("function|load", -3, WRITE, DENYOOM, NOSCRIPT)
            .since("7.0.0", "Stores a library on all nodes."),
        local("function|list", -2, NOSCRIPT).since("7.0.0", "Lists libraries and their functions."),
        local("function|delete", 3, WRITE, NOSCRIPT).since("7.0.0", "Removes a library."),
        local("function|flush", -2, WRITE, NOSCRIPT).since("7.0.0", "Removes all libraries."),
        local("function|dump", 2, NOSCRIPT)
            .since("7.0.0", "Returns all libraries as a payload for RESTORE."),
        local("function|restore", -3, WRITE, DENYOOM, NOSCRIPT)
            .since("7.0.0", "Stores the libraries of a payload."),
        local("function|stats", 2, NOSCRIPT, ALLOW_BUSY)
            .since("7.0.0", "Counts libraries and functions."),
        local("function|kill", 2, NOSCRIPT, ALLOW_BUSY)
            .since("7.0.0", "Answers NOTBUSY: a long function is stopped automatically."),
        local("function|help", 2, LOADING, STALE).since("7.0.0", "Lists the subcommands."));
  }

  private static Command running(String name, ScriptEvaluator evaluator) {
    Set<CommandFlag> flags =
        EnumSet.of(NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS, MOVABLEKEYS);
    if (evaluator.readOnly()) {
      flags.add(READONLY);
    }
    return GROUP.row(name, -3, Collections.unmodifiableSet(flags), KEYS, evaluator);
  }

  private static Command local(String name, int arity, CommandFlag... flags) {
    return GROUP.row(
        name,
        arity,
        flags.length == 0 ? Collections.emptySet() : CommandGroup.flags(flags[0], flags),
        KeyRange.NONE,
        new ExecutionScope.ByConnection());
  }
}
