package io.starling.node.lua.vm;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaString;

/**
 * Where a value came from, for error messages.
 *
 * @param kind local, global, field, method or upvalue
 */
record Variable(String kind, String name) {
  /** How many instructions are searched for the one that loaded a register. */
  private static final int SEARCHED_MAX = 100;

  /** The variable whose value is in a register now; null if there is none or it is not known. */
  static @Nullable Variable in(Frame frame, int register) {
    if (Lua.ISK(register)) {
      return null;
    }
    LuaString local = frame.code.getlocalname(register + 1, frame.pc);
    if (local != null) {
      return new Variable("local", Strings.excerpt(local));
    }
    for (int pc = frame.pc - 1; pc >= Math.max(0, frame.pc - SEARCHED_MAX); pc--) {
      int instruction = frame.code.original[pc];
      int opcode = Lua.GET_OPCODE(instruction);
      if (Lua.GETARG_A(instruction) == register
          && opcode < Lua.OP_EXTRAARG
          && Lua.testAMode(opcode)) {
        return loadedBy(frame, instruction);
      }
    }
    return null;
  }

  static Variable upvalue(Frame frame, int index) {
    return new Variable("upvalue", Strings.excerpt(frame.code.upvalues[index].name));
  }

  private static @Nullable Variable loadedBy(Frame frame, int instruction) {
    int source = Lua.GETARG_B(instruction);
    return switch (Lua.GET_OPCODE(instruction)) {
      case Lua.OP_MOVE -> source < Lua.GETARG_A(instruction) ? in(frame, source) : null;
      case Lua.OP_GETUPVAL -> upvalue(frame, source);
      case Lua.OP_GETTABUP ->
          keyed(
              upvalue(frame, source).name.equals("_ENV") ? "global" : "field", frame, instruction);
      case Lua.OP_GETTABLE -> keyed("field", frame, instruction);
      case Lua.OP_SELF -> keyed("method", frame, instruction);
      default -> null;
    };
  }

  private static Variable keyed(String kind, Frame frame, int instruction) {
    int key = Lua.GETARG_C(instruction);
    return new Variable(
        kind,
        Lua.ISK(key) && frame.operand(key) instanceof LuaString name ? Strings.excerpt(name) : "?");
  }
}
