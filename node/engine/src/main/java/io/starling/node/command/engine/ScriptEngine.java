package io.starling.node.command.engine;

import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.function.LongConsumer;

/** Compiles scripts. A syntax error is a {@code RefusedException} with the text for the client. */
public interface ScriptEngine {
  /** The start of the error for a script that does not compile. */
  String SYNTAX_ERROR = "Error compiling script (new function): ";

  /**
   * @param work is told of the work as it is done, as {@link ScriptMeter#charge} is
   */
  Script compileScript(byte[] source, LongConsumer work);

  Library compileLibrary(byte[] source, LongConsumer work);

  /** The code of an EVAL. No run sees anything of an earlier one. */
  interface Script {
    /** An error in the script is a reply. What the host throws passes through. */
    Reply run(Invocation invocation, ScriptHost host);
  }

  /** Code that registers functions. */
  interface Library {
    /** Lists the functions, or throws {@code RefusedException}. */
    List<FunctionInfo> functions(ScriptMeter meter);

    /** Runs one of {@link #functions} like a script. */
    Reply call(Invocation invocation, ScriptHost host);
  }

  /**
   * What a client asked to run.
   *
   * @param name the digest of a script, or the name of a function
   */
  record Invocation(String name, List<byte[]> keys, List<byte[]> arguments) {}
}
