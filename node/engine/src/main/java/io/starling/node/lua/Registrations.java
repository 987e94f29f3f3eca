package io.starling.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.engine.ScriptFlag;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Collects the calls of redis.register_function during one run of a library's code. */
final class Registrations {
  /** A function and its code. */
  record Registration(FunctionInfo info, LuaValue callback) {}

  private static final String REGISTER = "redis.register_function";
  private static final int STEPS = 40;
  private static final int FUNCTIONS_MAX = 4096;
  private static final int TEXT_BYTES_MAX = 1 << 20;

  private final Machine machine;
  private final RedisLibrary redis;
  private final Map<String, Registration> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private long textBytes;

  Registrations(Machine machine, RedisLibrary redis) {
    this.machine = machine;
    this.redis = redis;
  }

  List<FunctionInfo> functions() {
    return byName.values().stream().map(Registration::info).toList();
  }

  /** Nil if there is no such function. */
  LuaValue callback(String name) {
    Registration found = byName.get(name);
    return found == null ? LuaValue.NIL : found.callback();
  }

  void register(Parameters in) {
    machine.budget().step(STEPS);
    require(in.count() == 1 || in.count() == 2, "wrong number of arguments to " + REGISTER);
    Registration added = in.count() == 1 ? named(in.get(1)) : positional(in);
    require(FunctionInfo.isValidName(added.info().name()), FunctionInfo.INVALID_NAME);
    require(
        byName.putIfAbsent(added.info().name(), added) == null,
        "Function already exists in the library");
    require(
        byName.size() <= FUNCTIONS_MAX,
        "a library may have at most " + FUNCTIONS_MAX + " functions");
  }

  private Registration positional(Parameters in) {
    require(in.get(1).isstring(), "first argument to " + REGISTER + " must be a string");
    require(in.get(2).isfunction(), "second argument to " + REGISTER + " must be a function");
    return new Registration(
        new FunctionInfo(text(in.get(1)), null, EnumSet.noneOf(ScriptFlag.class)), in.get(2));
  }

  private Registration named(LuaValue argument) {
    require(
        argument instanceof Table,
        "calling "
            + REGISTER
            + " with a single argument is only applicable to Lua table"
            + " (representing named arguments).");
    Table given = machine.table(0);
    ((Table) argument).forEach((key, value) -> given.define(checkedName(key, value), value));
    LuaValue name = given.rawget("function_name");
    LuaValue callback = given.rawget("callback");
    LuaValue description = given.rawget("description");
    require(!name.isnil(), REGISTER + " must get a function name argument");
    require(!callback.isnil(), REGISTER + " must get a callback argument");
    return new Registration(
        new FunctionInfo(
            text(name),
            description.isnil() ? null : text(description),
            flags(given.rawget("flags"))),
        callback);
  }

  private String checkedName(LuaValue key, LuaValue value) {
    require(key.isstring(), "named argument key given to " + REGISTER + " is not a string");
    String name = text(key).toLowerCase(Locale.ROOT);
    switch (name) {
      case "function_name", "description" ->
          require(value.isstring(), name + " argument given to " + REGISTER + " must be a string");
      case "callback" ->
          require(
              value.isfunction(), "callback argument given to " + REGISTER + " must be a function");
      case "flags" ->
          require(
              value instanceof Table,
              "flags argument to " + REGISTER + " must be a table representing function flags");
      default -> throw redis.error("unknown argument given to " + REGISTER);
    }
    return name;
  }

  private Set<ScriptFlag> flags(LuaValue list) {
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    for (int i = 1; !list.isnil() && !list.rawget(i).isnil(); i++) {
      String name = list.rawget(i).isstring() ? text(list.rawget(i)).toLowerCase(Locale.ROOT) : "";
      flags.add(ScriptFlag.named(name).orElseThrow(() -> redis.error("unknown flag given")));
    }
    return flags;
  }

  private String text(LuaValue value) {
    LuaString string = machine.toText(value);
    machine.budget().step(string.length());
    textBytes += string.length();
    require(textBytes <= TEXT_BYTES_MAX, "the names and descriptions of the library are too long");
    return new String(Strings.bytes(string), UTF_8);
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw redis.error(problem);
    }
  }
}
