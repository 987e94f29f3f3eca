package io.starling.node.client.script;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.Interceptor;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Command;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.engine.Digest;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.resp.ArgumentList;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.script.Scripting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Adds the scripting commands to the client ports, and sends scripts to their segments. */
public final class ScriptExtension implements ConnectionExtension {
  private static final byte[] EVAL = "eval".getBytes(US_ASCII);
  private static final byte[] EVAL_RO = "eval_ro".getBytes(US_ASCII);

  private final Scripting scripting;
  private final ScriptRouting routing;
  private final BooleanSupplier outOfMemory;

  private final Executor loader;

  /**
   * @param outOfMemory whether this node is over its limit and evicts nothing
   * @param loader compiles scripts; each connection has at most one task in its queue
   */
  public ScriptExtension(
      Scripting scripting, CrossSegment across, BooleanSupplier outOfMemory, Executor loader) {
    this.loader = loader;
    this.scripting = scripting;
    this.routing = new ScriptRouting(across, new ScriptLocality(scripting.scripts()));
    this.outOfMemory = outOfMemory;
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands =
        new TreeMap<>(new ScriptSubcommands(scripting).all(loader));
    commands.putAll(new FunctionSubcommands(scripting, outOfMemory).all(loader));
    for (String suffix : List.of("", "_ro")) {
      commands.put("eval" + suffix, this::eval);
      commands.put(
          "evalsha" + suffix,
          (connection, arguments, reply) ->
              routing.run(
                  connection, Digest.parse(arguments.get(1)), withSource(arguments), reply));
      commands.put(
          "fcall" + suffix,
          (connection, arguments, reply) ->
              routing.run(
                  connection,
                  "function " + new String(arguments.get(1), US_ASCII),
                  arguments,
                  reply));
    }
    return commands;
  }

  @Override
  public void onScriptQueued(CommandQueue queue, List<byte[]> arguments) {
    String digest = Digest.parse(arguments.get(1));
    byte[] source = scripting.scripts().source(digest);
    if (source != null) {
      queue.keepScript(untilFlush(digest), source);
    }
  }

  private String untilFlush(String digest) {
    return scripting.scripts().flushes() + " " + digest;
  }

  @Override
  public List<byte[]> rewriteQueued(CommandQueue queue, Command command, List<byte[]> arguments) {
    if (command.has(Trait.NAMES_SCRIPT_BY_DIGEST)) {
      String digest = Digest.parse(arguments.get(1));
      byte[] source = scripting.scripts().sourceToSend(digest);
      boolean isKnown = source != null || scripting.scripts().willStay(digest);
      return withSource(arguments, isKnown ? source : queue.script(untilFlush(digest)));
    }
    if (command.has(Trait.CARRIES_SCRIPT_SOURCE)) {
      scripting.scripts().remember(arguments.get(1));
    } else if (command.has(Trait.LOADS_SCRIPT)) {
      scripting.scripts().remember(arguments.getLast());
    }
    return arguments;
  }

  /** The source is kept before it is known to compile, because an EVALSHA may follow at once. */
  private void eval(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    String digest = scripting.scripts().remember(arguments.get(1));
    routing.run(
        connection,
        digest,
        arguments,
        new Interceptor(
            reply,
            answer -> {
              if (answer instanceof Reply.Failure failure
                  && failure.text().startsWith(ScriptEngine.SYNTAX_ERROR)) {
                scripting.scripts().forget(digest);
              }
              reply.receive(answer);
            }));
  }

  /** Turns an EVALSHA into an EVAL while its primary may not know the script. */
  private List<byte[]> withSource(List<byte[]> arguments) {
    return withSource(arguments, scripting.scripts().sourceToSend(Digest.parse(arguments.get(1))));
  }

  private static List<byte[]> withSource(List<byte[]> arguments, byte @Nullable [] source) {
    if (source == null) {
      return arguments;
    }
    List<byte[]> eval =
        arguments instanceof ArgumentList ? new ArgumentList() : new ArrayList<>(arguments.size());
    eval.add(Ascii.spells(arguments.getFirst(), "evalsha") ? EVAL : EVAL_RO);
    eval.add(source);
    eval.addAll(arguments.subList(2, arguments.size()));
    return eval;
  }
}
