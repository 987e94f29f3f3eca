package io.starling.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.ScriptEngine;
import io.starling.node.command.engine.ScriptHost;
import io.starling.node.command.engine.ScriptMeter;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.lua.library.StandardLibraries;
import io.starling.node.lua.vm.Code;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.ScriptError;
import io.starling.node.lua.vm.SourceCompiler;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * Runs scripts on LuaJ. All that two runs share is frozen. A library's code runs again before each
 * call of one of its functions, so its local variables carry no state either.
 */
public final class LuaEngine implements ScriptEngine {
  private static final LuaString KEYS = Strings.of("KEYS");
  private static final LuaString ARGV = Strings.of("ARGV");
  private static final int MESSAGE_BYTES_MAX = 512;

  /** A shorter source cannot take long to compile. */
  private static final int UNTIMED_BYTES = 64 << 10;

  private static final long COMPILE_NANOS_MAX = 5_000_000_000L;

  private final LuaSettings settings;
  private final Machine machine;
  private final RedisLibrary redis;
  private final StandardLibraries libraries;
  private final Table globals;

  /** The globals of a library while it registers its functions. */
  private final Table loadingGlobals;

  private @Nullable Registrations registrations;

  /** Whether a library's code runs for a call, and so has written its log lines before. */
  private boolean reloading;

  public LuaEngine(LuaSettings settings) {
    this.settings = settings;
    machine = new Machine(settings.bytesMax());
    redis = new RedisLibrary(machine, settings);
    Table strict = machine.table(0).freeze();
    strict.function(
        "__index",
        in -> {
          throw in.machine()
              .error(
                  "Script attempted to access nonexistent global variable '"
                      + Strings.excerpt(in.string(2))
                      + "'");
        });
    Table server = redis.table().freeze();
    Table os = machine.table(0).freeze();
    os.function("clock", in -> LuaValue.valueOf(settings.processorNanos().getAsLong() / 1e9));
    globals =
        machine
            .table(0)
            .setmetatable(strict)
            .freeze()
            .define("redis", server)
            .define("server", server)
            .define("os", os);
    libraries = new StandardLibraries(machine, globals, () -> redis.host().randomSeed());
    // With room for these, the first script costs the same as later ones.
    globals.define(KEYS, LuaValue.FALSE).define(ARGV, LuaValue.FALSE);
    forgetArguments();
    Table loading = redis.basics(() -> !reloading).setmetatable(strict).freeze();
    loading.function("register_function", this::register);
    loadingGlobals =
        machine
            .table(0)
            .setmetatable(strict)
            .freeze()
            .define("redis", loading)
            .define("server", loading);
  }

  @Override
  public Script compileScript(byte[] source, LongConsumer work) {
    Code code = compile(source, "user_script", SYNTAX_ERROR, work);
    return (invocation, host) ->
        run(
            invocation,
            host,
            () -> {
              globals
                  .define(KEYS, list(invocation.keys()))
                  .define(ARGV, list(invocation.arguments()));
              return machine.closure(code, globals).call();
            });
  }

  @Override
  public Library compileLibrary(byte[] source, LongConsumer work) {
    Code code = compile(source, "user_function", "Error compiling function: ", work);
    return new Library() {
      @Override
      public List<FunctionInfo> functions(ScriptMeter meter) {
        return machine.run(
            meter,
            () ->
                machine.protect(
                    () -> load(code, false).functions(),
                    error -> {
                      throw new RefusedException("Error registering functions: " + message(error));
                    }));
      }

      @Override
      public Reply call(Invocation invocation, ScriptHost host) {
        return run(
            invocation,
            host,
            () ->
                machine
                    .operators()
                    .call(
                        load(code, true).callback(invocation.name()),
                        list(invocation.keys()),
                        list(invocation.arguments())));
      }
    };
  }

  private Code compile(byte[] source, String chunk, String errorPrefix, LongConsumer work) {
    try {
      return SourceCompiler.compile(
          source, chunk, 0, source.length <= UNTIMED_BYTES ? work : work.andThen(timeLimit(chunk)));
    } catch (SourceCompiler.InvalidSourceException invalid) {
      throw new RefusedException(
          errorPrefix
              + CommandErrors.echo(
                  String.valueOf(invalid.getMessage()).getBytes(UTF_8), MESSAGE_BYTES_MAX));
    }
  }

  /** Stops a source that makes the compiler far slower than its length says. */
  private LongConsumer timeLimit(String chunk) {
    long startNanos = settings.processorNanos().getAsLong();
    return units -> {
      if (settings.processorNanos().getAsLong() - startNanos > COMPILE_NANOS_MAX) {
        throw new SourceCompiler.InvalidSourceException(chunk + ": compilation takes too long");
      }
    };
  }

  private Reply run(Invocation invocation, ScriptHost host, Supplier<LuaValue> body) {
    redis.attach(host);
    try {
      return machine.run(
          host,
          () -> {
            machine.keep(globals);
            return machine.protect(
                () -> reply(body.get(), host), error -> failure(error, invocation));
          });
    } finally {
      redis.attach(null);
      libraries.reset();
      forgetArguments();
    }
  }

  private void forgetArguments() {
    globals.define(KEYS, LuaValue.NIL).define(ARGV, LuaValue.NIL);
  }

  private Registrations load(Code code, boolean again) {
    Registrations collected = new Registrations(machine, redis);
    LuaClosure chunk = machine.closure(code, loadingGlobals);
    registrations = collected;
    reloading = again;
    try {
      chunk.call();
    } finally {
      registrations = null;
      reloading = false;
    }
    Machine.setGlobals(chunk, globals);
    return collected;
  }

  private Varargs register(Parameters in) {
    if (registrations == null) {
      throw redis.error("redis.register_function can only be called on FUNCTION LOAD command");
    }
    registrations.register(in);
    return LuaValue.NONE;
  }

  private Table list(List<byte[]> strings) {
    Table table = machine.table(strings.size());
    for (int i = 0; i < strings.size(); i++) {
      table.rawset(i + 1, machine.string(strings.get(i)));
    }
    return table;
  }

  private Reply reply(LuaValue result, ScriptMeter meter) {
    machine.keep(result);
    return new LuaToReply(machine, meter, redis.isResp3()).convert(result);
  }

  private Reply failure(ScriptError error, Invocation invocation) {
    return Reply.failure(
        ErrorCode.CUSTOM,
        message(error)
            + " script: "
            + invocation.name()
            + ", on "
            + LuaToReply.line(Strings.of(error.position()))
            + ".");
  }

  private String message(ScriptError error) {
    LuaValue value = error.value();
    if (value instanceof Table table) {
      LuaValue text = table.rawget(ReplyFields.ERR);
      return text.isstring() ? LuaToReply.line(machine.toText(text)) : "ERR unknown error";
    }
    if (value.isstring()) {
      return "ERR " + LuaToReply.line(machine.toText(value));
    }
    return "ERR " + (value.isboolean() ? value.tojstring() : value.typename());
  }
}
