package io.starling.node.lua.library;

import io.starling.node.lua.vm.Builtin;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.ScriptError;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The global functions. */
final class BaseLibrary {
  private static final LuaString ERR = Strings.of("err");

  private final Machine machine;

  BaseLibrary(Machine machine) {
    this.machine = machine;
  }

  void install(Table globals) {
    Builtin next = new Builtin(machine, in -> in.table(1).next(in.get(2)));
    Builtin nextElement = new Builtin(machine, BaseLibrary::nextElement);
    globals.define("_G", globals).define("_VERSION", Strings.of("Lua 5.1")).define("next", next);
    globals.function("pairs", in -> LuaValue.varargsOf(next, in.table(1), LuaValue.NIL));
    globals.function("ipairs", in -> LuaValue.varargsOf(nextElement, in.table(1), LuaValue.ZERO));
    globals.function("type", in -> machine.string(in.any(1).typename()));
    globals.function("tostring", this::toText);
    globals.function("tonumber", this::toNumber);
    globals.function("select", BaseLibrary::select);
    globals.function("unpack", this::unpack);
    globals.function("assert", this::verify);
    globals.function(
        "error",
        in -> {
          throw error(in);
        });
    globals.function("pcall", this::pcall);
    globals.function("xpcall", this::xpcall);
    globals.function("getmetatable", this::getMetatable);
    globals.function("setmetatable", this::setMetatable);
    globals.function("rawget", in -> in.table(1).rawget(in.any(2)));
    globals.function("rawset", BaseLibrary::rawSet);
    globals.function("rawequal", this::rawEqual);
    globals.function("gcinfo", in -> LuaValue.valueOf((int) kibibytes()));
    globals.function("collectgarbage", this::collectGarbage);
  }

  private static Varargs nextElement(Parameters in) {
    int index = in.integer(2) + 1;
    LuaValue value = in.table(1).rawget(index);
    return value.isnil() ? LuaValue.NONE : LuaValue.varargsOf(LuaValue.valueOf(index), value);
  }

  private LuaValue toText(Parameters in) {
    LuaValue value = in.any(1);
    if (value.isstring()) {
      return machine.toText(value);
    }
    LuaValue handler = value.metatag(LuaValue.TOSTRING);
    if (!handler.isnil()) {
      return machine.operators().call(handler, value).arg1();
    }
    return machine.string(
        switch (value.type()) {
          case LuaValue.TTABLE ->
              "table: 0x" + HexFormat.of().toHexDigits(((Table) value).serial());
          case LuaValue.TFUNCTION -> "function: 0x" + HexFormat.of().toHexDigits(value.hashCode());
          case LuaValue.TUSERDATA -> "userdata: (nil)";
          default -> value.tojstring();
        });
  }

  private LuaValue toNumber(Parameters in) {
    int base = in.integer(2, 10);
    if (base == 10) {
      return machine.toNumber(in.any(1));
    }
    machine.budget().step(4L + in.string(1).length() / 8);
    machine.budget().cover(2L * in.string(1).length());
    String text = Strings.text(in.string(1)).strip();
    in.check(base >= 2 && base <= 36, 2, "base out of range");
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    start += base == 16 && text.regionMatches(true, start, "0x", 0, 2) ? 2 : 0;
    long value = 0;
    for (int i = start; i < text.length(); i++) {
      machine.budget().step(1);
      int digit = Character.digit(text.charAt(i), base);
      if (digit < 0) {
        return LuaValue.NIL;
      }
      boolean overflows = Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, base)) > 0;
      value = overflows ? -1 : value * base + digit;
    }
    return start == text.length()
        ? LuaValue.NIL
        : LuaValue.valueOf(Numbers.unsigned(text.startsWith("-") ? -value : value));
  }

  private static Varargs select(Parameters in) {
    if (in.get(1) instanceof LuaString word && word.length() > 0 && word.luaByte(0) == '#') {
      return LuaValue.valueOf(in.count() - 1);
    }
    int index = in.integer(1);
    int skipped = index < 0 ? in.count() + index : Math.min(index, in.count());
    in.check(skipped >= 1, 1, "index out of range");
    return in.values().subargs(skipped + 1);
  }

  private Varargs unpack(Parameters in) {
    Table table = in.table(1);
    int first = in.integer(2, 1);
    long count = Math.max(0, in.integer(3, table.length()) + 1L - first);
    if (count + in.count() > Machine.VALUES_MAX) {
      throw machine.error("too many results to unpack");
    }
    machine.budget().step(count);
    LuaValue[] values = new LuaValue[(int) count];
    Arrays.setAll(values, i -> table.rawget(first + i));
    return LuaValue.varargsOf(values);
  }

  private Varargs verify(Parameters in) {
    if (in.any(1).toboolean()) {
      return in.values();
    }
    throw machine.error(in.has(2) ? Strings.text(in.string(2)) : "assertion failed!");
  }

  private ScriptError error(Parameters in) {
    int level = in.integer(2, 1);
    return in.get(1).isstring() && level > 0
        ? machine.raise(machine.where(level) + Strings.text(in.string(1)))
        : machine.raise(in.get(1));
  }

  /** Redis reduces the error table of redis.call to its message. */
  private Varargs pcall(Parameters in) {
    return attempt(
        in.any(1),
        in.values().subargs(2),
        error -> error instanceof Table && error.get(ERR).isstring() ? error.get(ERR) : error);
  }

  private Varargs xpcall(Parameters in) {
    LuaValue handler = in.any(2);
    return attempt(
        in.get(1),
        LuaValue.NONE,
        error ->
            machine.protect(
                () -> machine.operators().call(handler, error).arg1(),
                again -> machine.string("error in error handling")));
  }

  private Varargs attempt(LuaValue callee, Varargs arguments, UnaryOperator<LuaValue> handler) {
    machine.budget().step(4);
    return machine.protect(
        () -> LuaValue.varargsOf(LuaValue.TRUE, machine.operators().call(callee, arguments)),
        error -> LuaValue.varargsOf(LuaValue.FALSE, handler.apply(error.value())));
  }

  private LuaValue getMetatable(Parameters in) {
    LuaValue metatable =
        in.any(1) instanceof LuaString ? machine.stringMetatable() : in.get(1).getmetatable();
    if (metatable == null) {
      return LuaValue.NIL;
    }
    LuaValue substitute = metatable.rawget(LuaValue.METATABLE);
    return substitute.isnil() ? metatable : substitute;
  }

  private LuaValue setMetatable(Parameters in) {
    Table table = in.table(1);
    in.check(
        in.count() >= 2 && (!in.has(2) || in.get(2) instanceof Table), 2, "nil or table expected");
    if (!table.metatag(LuaValue.METATABLE).isnil()) {
      throw machine.error("cannot change a protected metatable");
    }
    return table.setmetatable(in.get(2));
  }

  private static LuaValue rawSet(Parameters in) {
    in.table(1).rawset(in.any(2), in.any(3));
    return in.get(1);
  }

  private LuaValue rawEqual(Parameters in) {
    machine.operators().chargeEquality(in.any(1), in.any(2));
    return LuaValue.valueOf(in.get(1).raweq(in.get(2)));
  }

  /** Scripts have no say in Java's garbage collection. */
  private LuaValue collectGarbage(Parameters in) {
    String option = in.has(1) ? Strings.excerpt(in.string(1)) : "collect";
    return switch (option) {
      case "count" -> LuaValue.valueOf(kibibytes());
      case "step" -> LuaValue.TRUE;
      case "collect", "stop", "restart", "setpause", "setstepmul" -> LuaValue.ZERO;
      default -> throw in.bad(1, "invalid option '" + option + "'");
    };
  }

  private double kibibytes() {
    return (double) machine.budget().allocatedBytes() / 1024;
  }
}
