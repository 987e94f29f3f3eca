package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import org.luaj.vm2.LuaUserdata;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code cjson} and its settings. */
final class JsonLibrary {
  static final LuaValue NULL = new LuaUserdata("cjson.null");

  private final Machine machine;
  private final Map<JsonOption, Integer> options = new EnumMap<>(JsonOption.class);

  JsonLibrary(Machine machine) {
    this.machine = machine;
  }

  void reset() {
    options.clear();
  }

  Table table() {
    machine.budget().step(300);
    Table library = machine.table(0).define("null", NULL).define("_NAME", Strings.of("cjson"));
    library.function("new", in -> new JsonLibrary(machine).table());
    library.function("encode", in -> new JsonEncoder(machine, options).encode(single(in).get(1)));
    library.function(
        "decode", in -> new JsonDecoder(machine, options).decode(single(in).string(1)));
    for (JsonOption option :
        EnumSet.range(JsonOption.ENCODE_MAX_DEPTH, JsonOption.DECODE_INVALID_NUMBERS)) {
      library.function(option.name().toLowerCase(Locale.ROOT), in -> configure(in, option));
    }
    library.function(
        "encode_sparse_array",
        in ->
            configure(
                in, JsonOption.SPARSE_CONVERT, JsonOption.SPARSE_RATIO, JsonOption.SPARSE_SAFE));
    return library;
  }

  private static Parameters single(Parameters in) {
    in.check(in.count() == 1, 1, "expected 1 argument");
    return in;
  }

  private Varargs configure(Parameters in, JsonOption... named) {
    in.check(in.count() <= named.length, named.length + 1, "found too many arguments");
    machine.budget().step(10);
    LuaValue[] values = new LuaValue[named.length];
    for (int i = 0; i < named.length; i++) {
      if (in.has(i + 1)) {
        options.put(named[i], named[i].parse(in, i + 1));
      }
      values[i] = named[i].show(named[i].in(options));
    }
    return LuaValue.varargsOf(values);
  }
}
