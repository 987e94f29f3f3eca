package io.starling.node.client.script;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.script.FunctionDump;
import io.starling.node.script.FunctionLibrary;
import io.starling.node.script.FunctionRegistry.Policy;
import io.starling.node.script.Scripting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** The subcommands of FUNCTION. */
record FunctionSubcommands(Scripting scripting, BooleanSupplier outOfMemory) {
  Map<String, ConnectionCommand> all(Executor loader) {
    FunctionReports reports = new FunctionReports(scripting.functions());
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("function|load", Subcommands.updating(loader, this::load));
    all.put("function|restore", Subcommands.updating(loader, this::restore));
    all.put(
        "function|delete",
        Subcommands.updating(
            loader, arguments -> scripting.functions().delete(Arguments.text(arguments.get(2)))));
    all.put("function|flush", Subcommands.updating(loader, this::flush));
    all.put("function|list", Subcommands.reading(reports::list));
    all.put("function|dump", Subcommands.reading(arguments -> reports.dump()));
    all.put("function|stats", Subcommands.reading(arguments -> reports.statistics()));
    all.put("function|kill", Subcommands.KILL);
    return all;
  }

  private CompletableFuture<Reply> load(List<byte[]> arguments) {
    requireMemory();
    for (byte[] option : arguments.subList(2, arguments.size() - 1)) {
      if (!Ascii.spells(option, "replace")) {
        throw new RefusedException("Unknown option given: " + Subcommands.echo(option));
      }
    }
    Policy policy = arguments.size() > 3 ? Policy.REPLACE : Policy.APPEND;
    FunctionLibrary library = scripting.programs().examine(arguments.getLast());
    return Subcommands.naming(
        library.name(),
        scripting
            .functions()
            .add(List.of(library), policy, name -> "Library '" + name + "' already exists"));
  }

  private CompletableFuture<Reply> restore(List<byte[]> arguments) {
    requireMemory();
    requireAtMost(4, arguments);
    Policy policy =
        switch (arguments.size() == 3 ? "append" : Arguments.word(arguments.get(3))) {
          case "append" -> Policy.APPEND;
          case "replace" -> Policy.REPLACE;
          case "flush" -> Policy.FLUSH;
          default ->
              throw new RefusedException(
                  "Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        };
    List<FunctionLibrary> libraries =
        scripting.programs().examineAll(FunctionDump.read(arguments.get(2)));
    return scripting
        .functions()
        .add(libraries, policy, name -> "Library " + name + " already exists");
  }

  private CompletableFuture<Reply> flush(List<byte[]> arguments) {
    requireAtMost(3, arguments);
    if (!Subcommands.isValidFlush(arguments)) {
      throw new RefusedException("FUNCTION FLUSH only supports SYNC|ASYNC option");
    }
    return scripting.functions().flush();
  }

  private void requireMemory() {
    if (outOfMemory.getAsBoolean()) {
      throw new RefusedException(
          ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.");
    }
  }

  private static void requireAtMost(int count, List<byte[]> arguments) {
    if (arguments.size() > count) {
      throw new RefusedException(
          "unknown subcommand or wrong number of arguments for '"
              + Subcommands.echo(arguments.get(1))
              + "'. Try FUNCTION HELP.");
    }
  }
}
