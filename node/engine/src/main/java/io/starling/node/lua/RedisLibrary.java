package io.starling.node.lua;

import io.starling.node.command.engine.Digest;
import io.starling.node.command.engine.ScriptHost;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.ScriptError;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The table {@code redis}. */
final class RedisLibrary {
  private static final List<String> LOG_LEVELS = List.of("DEBUG", "VERBOSE", "NOTICE", "WARNING");
  private static final int LOG_NOTICE = 2;
  private static final int LOG_STEPS = 4000;
  private static final int LOG_BYTES_MAX = 1024;
  private static final int CALL_STEPS = 36;
  private static final int REPLICATE_ALL = 3;

  private final Machine machine;
  private final LuaSettings settings;
  private @Nullable ScriptHost host;
  private boolean resp3;

  RedisLibrary(Machine machine, LuaSettings settings) {
    this.machine = machine;
    this.settings = settings;
  }

  /** Starts a run, or ends it with null. */
  void attach(@Nullable ScriptHost current) {
    host = current;
    resp3 = false;
  }

  ScriptHost host() {
    return Objects.requireNonNull(host);
  }

  boolean isResp3() {
    return resp3;
  }

  /** The part that a library sees while it registers its functions. */
  Table basics(BooleanSupplier logging) {
    Table library = machine.table(0);
    library.function("log", in -> log(in, logging.getAsBoolean()));
    for (int level = 0; level < LOG_LEVELS.size(); level++) {
      library.define("LOG_" + LOG_LEVELS.get(level), LuaValue.valueOf(level));
    }
    int version =
        Arrays.stream(settings.redisVersion().split("\\.", -1))
            .mapToInt(Integer::parseInt)
            .reduce(0, (high, low) -> (high << 8) | low);
    return library
        .define("REDIS_VERSION", Strings.of(settings.redisVersion()))
        .define("REDIS_VERSION_NUM", LuaValue.valueOf(version));
  }

  Table table() {
    Table library = basics(() -> true);
    library.function("call", in -> call(in, true));
    library.function("pcall", in -> call(in, false));
    library.function("acl_check_cmd", this::permits);
    library.function("sha1hex", this::digest);
    library.function("error_reply", this::errorReply);
    library.function("status_reply", this::statusReply);
    library.function("setresp", this::setProtocol);
    library.function("set_repl", this::setReplication);
    library.function("replicate_commands", in -> LuaValue.TRUE);
    // As in Redis outside a debugging session.
    library.function("breakpoint", in -> LuaValue.FALSE);
    library.function("debug", in -> LuaValue.NONE);
    library.define("REPL_NONE", LuaValue.ZERO).define("REPL_AOF", LuaValue.ONE);
    library.define("REPL_SLAVE", LuaValue.valueOf(2)).define("REPL_REPLICA", LuaValue.valueOf(2));
    return library.define("REPL_ALL", LuaValue.valueOf(REPLICATE_ALL));
  }

  /** An error that has no position in its message. */
  ScriptError error(String text) {
    return machine.raise(errorTable("ERR " + text));
  }

  private Table errorTable(String line) {
    return machine.table(0).define(ReplyFields.ERR, machine.string(line));
  }

  private LuaValue call(Parameters in, boolean raising) {
    String problem = problem(in);
    Reply reply =
        problem == null ? host().call(command(in)) : Reply.failure(ErrorCode.ERR, problem);
    LuaValue value = new ReplyToLua(machine, resp3).convert(reply);
    if (raising && reply instanceof Reply.Failure) {
      throw machine.raise(value);
    }
    return value;
  }

  private LuaValue permits(Parameters in) {
    String problem = problem(in);
    if (problem != null) {
      throw error(problem);
    }
    return LuaValue.valueOf(
        host()
            .permits(command(in))
            .orElseThrow(() -> error("Invalid command passed to redis.acl_check_cmd()")));
  }

  private static @Nullable String problem(Parameters in) {
    for (int i = in.count(); i > 0; i--) {
      if (!in.get(i).isstring()) {
        return "Lua redis lib command arguments must be strings or integers";
      }
    }
    return in.count() == 0 ? "Please specify at least one argument for this redis lib call" : null;
  }

  private List<byte[]> command(Parameters in) {
    machine.budget().step(CALL_STEPS);
    int count = in.count();
    List<byte[]> command = new ArrayList<>(count);
    for (int i = 1; i <= count; i++) {
      if (in.get(i) instanceof LuaString string) {
        // A worker keeps what commands store outside the heap, so only a copy counts there.
        boolean shared = machine.budget().isLarge() && string.m_length == string.m_bytes.length;
        machine.budget().allocate(shared ? 0 : string.length());
        command.add(Strings.bytes(string));
      } else {
        command.add(machine.numbers().generalBytes(in.get(i).todouble(), Numbers.DIGITS_EXACT));
      }
    }
    return command;
  }

  private LuaValue digest(Parameters in) {
    if (in.count() != 1) {
      throw error("wrong number of arguments");
    }
    LuaString text = in.get(1).isstring() ? in.string(1) : LuaValue.EMPTYSTRING;
    machine.budget().step(40);
    machine.budget().cover(text.length());
    return machine.string(
        Digest.of(Strings.bytes(text), units -> machine.budget().charge(2 * units)));
  }

  private LuaValue errorReply(Parameters in) {
    if (in.count() != 1 || !(in.get(1) instanceof LuaString given)) {
      return errorTable("ERR wrong number or type of arguments");
    }
    String text = Strings.text(given);
    String line = text.startsWith("-") ? text.substring(1) : text;
    return errorTable(line.contains(" ") ? line : "ERR " + line);
  }

  private LuaValue statusReply(Parameters in) {
    return in.count() == 1 && in.get(1) instanceof LuaString text
        ? machine.table(0).define(ReplyFields.OK, text)
        : errorTable("ERR wrong number or type of arguments");
  }

  private Varargs setProtocol(Parameters in) {
    if (in.count() != 1) {
      throw error("redis.setresp() requires one argument.");
    }
    int version = machine.toNumber(in.get(1)).toint();
    if (version != 2 && version != 3) {
      throw error("RESP version must be 2 or 3.");
    }
    resp3 = version == 3;
    return LuaValue.NONE;
  }

  /** Only checks its argument: all copies of a segment are equal, so every write is replicated. */
  private Varargs setReplication(Parameters in) {
    if (in.count() != 1) {
      throw error("redis.set_repl() requires two arguments.");
    }
    if ((machine.toNumber(in.get(1)).toint() & ~REPLICATE_ALL) != 0) {
      throw error("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    return LuaValue.NONE;
  }

  private Varargs log(Parameters in, boolean enabled) {
    if (in.count() < 2) {
      throw error("redis.log() requires two arguments or more.");
    }
    if (machine.toNumber(in.get(1)).isnil()) {
      throw error("First argument must be a number (log level).");
    }
    int level = in.integer(1);
    if (level < 0 || level >= LOG_LEVELS.size()) {
      throw error("Invalid debug level.");
    }
    if (enabled && level >= LOG_NOTICE) {
      machine.budget().step(LOG_STEPS);
      StringJoiner message = new StringJoiner(" ");
      for (int i = 2; i <= in.count() && message.length() < LOG_BYTES_MAX; i++) {
        if (in.get(i).isstring()) {
          message.add(LuaToReply.line(in.string(i)));
        }
      }
      String line = message.toString().substring(0, Math.min(message.length(), LOG_BYTES_MAX));
      Runnable write = () -> settings.log().write(level > LOG_NOTICE, line);
      if (host == null) {
        write.run();
      } else {
        host.log(write);
      }
    }
    return LuaValue.NONE;
  }
}
