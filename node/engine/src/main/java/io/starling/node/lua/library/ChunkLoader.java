package io.starling.node.lua.library;

import io.starling.node.lua.vm.Budget;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.SourceCompiler;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The functions load and loadstring, which accept source text only. */
final class ChunkLoader {
  private static final int NAME_LENGTH_MAX = 43;

  private final Machine machine;
  private final Table globals;

  ChunkLoader(Machine machine, Table globals) {
    this.machine = machine;
    this.globals = globals;
  }

  void install() {
    globals.function("loadstring", in -> compile(in.string(1), name(in.string(in.has(2) ? 2 : 1))));
    globals.function(
        "load", in -> compile(read(in.function(1)), in.has(2) ? name(in.string(2)) : "(load)"));
  }

  private LuaString read(LuaValue reader) {
    Output source = new Output(machine.budget());
    while (machine.operators().call(reader, LuaValue.NONE).arg1() instanceof LuaString piece
        && piece.length() > 0) {
      source.append(piece);
      source.unpinOthers();
    }
    return source.finish();
  }

  /** Pays in advance for the compiler's worst case. */
  private Varargs compile(LuaString source, String name) {
    long length = source.length();
    long bytes = 1024 + 32 * length;
    Budget budget = machine.budget();
    budget.allocate(bytes);
    budget.step(2000 + 36 * length + length * length / 512);
    try {
      return machine.closure(
          SourceCompiler.compile(Strings.bytes(source), name, bytes, budget::charge), globals);
    } catch (SourceCompiler.InvalidSourceException invalid) {
      return LuaValue.varargsOf(LuaValue.NIL, machine.string(String.valueOf(invalid.getMessage())));
    }
  }

  private static String name(LuaString given) {
    String text = Strings.excerpt(given);
    if (text.startsWith("=") || text.startsWith("@")) {
      return text.substring(1);
    }
    int end = Math.min(text.lines().findFirst().orElse("").length(), NAME_LENGTH_MAX);
    return "[string \"" + text.substring(0, end) + (end < text.length() ? "..." : "") + "\"]";
  }
}
