package io.starling.node.client.script;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.reply.Reply;
import io.starling.node.script.Scripting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The subcommands of SCRIPT. */
record ScriptSubcommands(Scripting scripting) {
  Map<String, ConnectionCommand> all(Executor loader) {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("script|load", Subcommands.updating(loader, arguments -> load(arguments.get(2))));
    all.put("script|flush", Subcommands.updating(loader, this::flush));
    all.put("script|exists", Subcommands.reading(this::exists));
    all.put("script|debug", Subcommands.reading(ScriptSubcommands::debug));
    all.put("script|kill", Subcommands.KILL);
    return all;
  }

  private CompletableFuture<Reply> load(byte[] source) {
    String digest = scripting.programs().examineScript(source);
    return Subcommands.naming(digest, scripting.scripts().load(digest, source));
  }

  private CompletableFuture<Reply> flush(List<byte[]> arguments) {
    if (!Subcommands.isValidFlush(arguments)) {
      throw new RefusedException("SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    return scripting.scripts().flush();
  }

  private Reply exists(List<byte[]> arguments) {
    return new Reply.Array(
        arguments.stream()
            .skip(2)
            .map(digest -> Reply.flag(scripting.scripts().exists(Digest.parse(digest))))
            .toList());
  }

  private static Reply debug(List<byte[]> arguments) {
    return switch (Arguments.word(arguments.get(2))) {
      case "no" -> Reply.OK;
      case "yes", "sync" -> Arguments.error("the Lua debugger is not supported");
      default -> Arguments.error("Use SCRIPT DEBUG YES/SYNC/NO");
    };
  }
}
