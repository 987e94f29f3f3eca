package io.starling.node.lua.vm;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.UpValue;

/** A running Lua function. */
final class Frame {
  final Code code;
  final UpValue[] upvalues;
  final LuaValue[] registers;
  final @Nullable Frame caller;

  /** The number of builtins that were running when it was called. */
  final int builtins;

  int pc;

  Frame(LuaClosure closure, LuaValue[] registers, @Nullable Frame caller, int builtins) {
    this.code = (Code) closure.p;
    this.upvalues = closure.upValues;
    this.registers = registers;
    this.caller = caller;
    this.builtins = builtins;
  }

  /** A register or constant. */
  LuaValue operand(int index) {
    return Lua.ISK(index) ? code.k[Lua.INDEXK(index)] : registers[index];
  }

  String position() {
    return code.chunk + ":" + code.lineinfo[pc];
  }
}
