package io.starling.node.lua.vm;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.UpValue;
import org.luaj.vm2.Varargs;

/** A running Lua function. */
final class Frame {
  final Code code;
  final UpValue[] upvalues;
  final LuaValue[] registers;
  final @Nullable Frame caller;

  /** The number of builtins that were running when it was called. */
  final int builtins;

  /** What the running instructions of its callers have allocated; see {@link Budget}. */
  final long pinnedBytes;

  int pc;

  /** The open list of values that LuaJ holds for it. */
  Varargs results = LuaValue.NONE;

  private final LuaClosure closure;
  private final Varargs varargs;
  private final Varargs tailArguments;

  /** A call from the function that now runs on a machine. */
  Frame(Machine machine, LuaClosure closure, Varargs varargs, LuaValue[] registers) {
    this.closure = closure;
    this.code = (Code) closure.p;
    this.upvalues = closure.upValues;
    this.registers = registers;
    this.varargs = varargs;
    this.caller = machine.frame;
    this.builtins = machine.builtins;
    this.tailArguments = machine.tailArguments;
    this.pinnedBytes = caller == null ? 0 : machine.budget().pinnedBytes;
  }

  /** The memory of its registers and arguments. */
  long bytes() {
    return (long) Table.ELEMENT_BYTES
        * (registers.length + varargs.narg() + (caller == null ? 0 : caller.results.narg()));
  }

  void addContentTo(LiveMemory live) {
    live.addBytes((long) Table.ELEMENT_BYTES * registers.length);
    live.add(closure);
    live.add(registers);
    live.add(varargs);
    live.add(tailArguments);
    live.add(results);
  }

  /** A register or constant. */
  LuaValue operand(int index) {
    return Lua.ISK(index) ? code.k[Lua.INDEXK(index)] : registers[index];
  }

  String position() {
    return code.chunk + ":" + code.lineinfo[pc];
  }
}
