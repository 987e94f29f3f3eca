package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Table;
import java.util.function.LongSupplier;
import org.luaj.vm2.LuaValue;

/** Installs all libraries, and resets the little state that they have. */
public final class StandardLibraries {
  private final MathLibrary math;
  private final JsonLibrary json;

  /** The seeds are for scripts that draw random numbers without choosing one. */
  public StandardLibraries(Machine machine, Table globals, LongSupplier seeds) {
    math = new MathLibrary(machine, seeds);
    json = new JsonLibrary(machine);
    new BaseLibrary(machine).install(globals);
    new ChunkLoader(machine, globals).install();
    Table string = new StringLibrary(machine).table().freeze();
    machine.stringMetatable().define(LuaValue.INDEX, string);
    globals.define("string", string);
    globals.define("table", new TableLibrary(machine).table().freeze());
    globals.define("math", math.table().freeze());
    globals.define("bit", BitLibrary.table(machine).freeze());
    globals.define("struct", new StructLibrary(machine).table().freeze());
    globals.define("cjson", json.table().freeze());
    globals.define("cmsgpack", new MessagePackLibrary(machine).table().freeze());
  }

  /** Forgets the random seed and the settings of cjson. */
  public void reset() {
    math.reset();
    json.reset();
  }
}
