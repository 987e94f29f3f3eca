package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.engine.ScriptMeter;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.MathLib;
import org.luaj.vm2.lib.jse.JseMathLib;

/** One LuaJ interpreter without any of LuaJ's libraries: its call stack, budget and values. */
public final class Machine {
  /** The most results of a builtin, as in Lua 5.1. */
  public static final int VALUES_MAX = 8000;

  /** Unwinding a compiled Java frame takes about a microsecond. */
  private static final int ERROR_STEPS = 200;

  private static final int UNWIND_STEPS_PER_LEVEL = 40;

  static {
    // Without this, LuaJ approximates the ^ operator, also when it folds constants.
    MathLib.MATHLIB = new JseMathLib();
  }

  /** Values that running Java code refers to. */
  record Kept(Consumer<LiveMemory> values, @Nullable Kept next) {}

  private final Globals hooked = new Globals();
  private final Budget budget;
  private final Numbers numbers;
  private final Operators operators;
  private final Table stringMetatable;
  private int tables;
  private int measurements;

  /** The level of the innermost {@link #protect}. */
  private int protectedLevels;

  /** The number of running builtins. */
  int builtins;

  @Nullable Frame frame;
  @Nullable Kept kept;

  /** Those of the {@link TailCall} whose frame comes next. */
  Varargs tailArguments = LuaValue.NONE;

  /** A machine on which a run in an event loop may allocate so many bytes. */
  public Machine(long bytesMax) {
    budget = new Budget(bytesMax, this::reachableBytes);
    numbers = new Numbers(budget);
    operators = new Operators(this);
    stringMetatable = new Table(this, 0).freeze();
    hooked.debuglib = new InstructionHook(this);
  }

  public Budget budget() {
    return budget;
  }

  public Numbers numbers() {
    return numbers;
  }

  public Operators operators() {
    return operators;
  }

  public Table stringMetatable() {
    return stringMetatable;
  }

  /** Runs Lua code on a new budget. */
  public <T> T run(ScriptMeter meter, Supplier<T> body) {
    budget.begin(meter);
    tables = 0;
    try {
      T result = body.get();
      budget.report();
      return result;
    } catch (LuaError wrapper) {
      // LuaJ wraps the exceptions of the host and the budget.
      throw wrapper.getCause() instanceof RuntimeException cause ? cause : wrapper;
    } catch (StackOverflowError onSmallStack) {
      throw Budget.stackOverflow();
    } finally {
      frame = null;
      builtins = 0;
      kept = null;
      tailArguments = LuaValue.NONE;
      budget.end();
    }
  }

  /** Counts values as live until the running builtin returns, or else until the run ends. */
  public void keep(Varargs values) {
    if (budget.isLarge()) {
      kept = new Kept(live -> live.add(values), kept);
    }
  }

  /** The same for an array that may still change, and whose own memory is paid for. */
  public void keep(LuaValue[] values) {
    if (budget.isLarge()) {
      kept = new Kept(live -> live.add(values), kept);
    }
  }

  private long reachableBytes() {
    LiveMemory live = new LiveMemory(budget, ++measurements);
    for (Frame at = frame; at != null; at = at.caller) {
      at.addContentTo(live);
    }
    for (Kept at = kept; at != null; at = at.next()) {
      at.values().accept(live);
    }
    return live.total();
  }

  /** Catches a Lua error, but not the end of the budget or an exception of the host. */
  public <T> T protect(Supplier<T> body, Function<ScriptError, T> handler) {
    int outerLevels = protectedLevels;
    int outerBuiltins = builtins;
    Kept outerKept = kept;
    protectedLevels = budget.levels();
    try {
      budget.descend(2);
      T result = body.get();
      budget.ascend(2);
      return result;
    } catch (ScriptError error) {
      budget.ascend(budget.levels() - protectedLevels);
      builtins = outerBuiltins;
      kept = outerKept;
      return handler.apply(error);
    } finally {
      protectedLevels = outerLevels;
    }
  }

  /** A function that runs a chunk with these globals. */
  public LuaClosure closure(Code code, Table globals) {
    LuaClosure closure = new LuaClosure(code, hooked);
    setGlobals(closure, globals);
    return closure;
  }

  /** Changes the globals of a chunk, and of all functions that it has created. */
  public static void setGlobals(LuaClosure chunk, Table globals) {
    chunk.upValues[0].setValue(globals);
  }

  public Table table(int capacity) {
    Table table = new Table(this, ++tables);
    table.presize(capacity);
    return table;
  }

  /** A string that shares an array, which nobody changes any more. */
  public LuaString string(byte[] bytes) {
    budget.allocate(Strings.OVERHEAD_BYTES + (long) bytes.length);
    return LuaString.valueUsing(bytes);
  }

  public LuaString string(String text) {
    return string(text.getBytes(ISO_8859_1));
  }

  /** Shares the bytes of the whole, except where a small part would keep them alive on a worker. */
  public LuaString substring(LuaString whole, int from, int to) {
    if (budget.isLarge() && to - from < whole.m_bytes.length / 2) {
      budget.allocateString(to - from);
      return LuaString.valueUsing(
          Arrays.copyOfRange(whole.m_bytes, whole.m_offset + from, whole.m_offset + to));
    }
    budget.allocate(Strings.OVERHEAD_BYTES);
    return LuaString.valueUsing(whole.m_bytes, whole.m_offset + from, to - from);
  }

  /** A string or number as a string. */
  public LuaString toText(LuaValue value) {
    return value instanceof LuaString string
        ? string
        : string(numbers.generalBytes(value.todouble(), Numbers.DIGITS));
  }

  /** A number or numeric string as a number; nil for all else. */
  public LuaValue toNumber(LuaValue value) {
    if (value instanceof LuaString string) {
      return numbers.parse(string);
    }
    return value instanceof LuaNumber ? value : LuaValue.NIL;
  }

  /** An error that starts with the position of the running function, or of a builtin's caller. */
  public ScriptError error(String message) {
    return raise(where(frame != null && frame.builtins == builtins ? 0 : 1) + message);
  }

  public ScriptError raise(String message) {
    return raise(string(message));
  }

  public ScriptError raise(LuaValue value) {
    budget.step(ERROR_STEPS + (long) UNWIND_STEPS_PER_LEVEL * (budget.levels() - protectedLevels));
    if (frame == null) {
      return new ScriptError(value, "?");
    }
    // The message may have needed a search for a variable's name.
    budget.step(frame.code.locvars.length);
    return new ScriptError(value, "@" + frame.position());
  }

  /** The prefix of a message about the running function (0), its caller (1), and so on. */
  public String where(int level) {
    Frame found = frameAt(level);
    return found == null ? "" : found.position() + ": ";
  }

  /** The variable through which the running builtin was called. */
  @Nullable Variable callee() {
    Frame caller = frameAt(1);
    return caller == null
        ? null
        : Variable.in(caller, Lua.GETARG_A(caller.code.original[caller.pc]));
  }

  private @Nullable Frame frameAt(int level) {
    int above = 0;
    for (Frame at = frame; at != null && above <= level; at = at.caller) {
      if (above + builtins - at.builtins == level) {
        return at;
      }
      above++;
      budget.visit(above);
    }
    return null;
  }

  Frame frame() {
    return Objects.requireNonNull(frame);
  }

  void push(LuaClosure closure, Varargs varargs, LuaValue[] registers) {
    Frame called = new Frame(this, closure, varargs, registers);
    if (budget.isDeep()) {
      budget.allocate(called.bytes());
    }
    frame = called;
    tailArguments = LuaValue.NONE;
  }

  void pop() {
    Frame ended = frame();
    budget.pinnedBytes = ended.pinnedBytes;
    frame = ended.caller;
  }
}
