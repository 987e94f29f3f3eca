package io.starling.node.lua.library;

import io.starling.node.lua.vm.Code;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.compiler.DumpState;

/** The library {@code string}. */
final class StringLibrary {
  private final Machine machine;

  StringLibrary(Machine machine) {
    this.machine = machine;
  }

  Table table() {
    Table library = machine.table(0);
    StringSearch search = new StringSearch(machine);
    library.function("len", in -> in.string(1).len());
    library.function("sub", this::sub);
    library.function("byte", this::codes);
    library.function("char", this::characters);
    library.function("rep", this::repeat);
    library.function("reverse", this::reverse);
    library.function("lower", in -> shift(in.string(1), 'A', 'a'));
    library.function("upper", in -> shift(in.string(1), 'a', 'A'));
    library.function("format", in -> new StringFormat(in).format());
    library.function("find", search::find);
    library.function("match", search::match);
    library.function("gmatch", search::matches);
    library.function("gfind", search::matches);
    library.function("gsub", search::replace);
    library.function("dump", this::dump);
    return library;
  }

  /** Resolves a position that counts from the end if it is negative. */
  static int position(int given, LuaString string) {
    return given < 0 ? Math.max(0, given + string.length() + 1) : given;
  }

  private LuaValue sub(Parameters in) {
    LuaString string = in.string(1);
    int from = Math.max(1, position(in.integer(2), string)) - 1;
    int to = Math.min(string.length(), position(in.integer(3, -1), string));
    return from < to ? machine.substring(string, from, to) : LuaValue.EMPTYSTRING;
  }

  private Varargs codes(Parameters in) {
    LuaString string = in.string(1);
    int first = position(in.integer(2, 1), string);
    int from = Math.max(1, first) - 1;
    int count =
        Math.max(0, Math.min(string.length(), position(in.integer(3, first), string)) - from);
    if (count + in.count() > Machine.VALUES_MAX) {
      throw machine.error("stack overflow (string slice too long)");
    }
    machine.budget().step(count);
    LuaValue[] codes = new LuaValue[count];
    Arrays.setAll(codes, i -> LuaValue.valueOf(string.luaByte(from + i)));
    return LuaValue.varargsOf(codes);
  }

  private LuaValue characters(Parameters in) {
    return generate(
        in.count(),
        i -> {
          int code = in.integer(i + 1);
          in.check(code >= 0 && code <= 0xff, i + 1, "invalid value");
          return code;
        });
  }

  private LuaValue repeat(Parameters in) {
    LuaString string = in.string(1);
    long length = (long) string.length() * Math.max(0, in.integer(2));
    if (length == 0) {
      return LuaValue.EMPTYSTRING;
    }
    machine.budget().allocateString(length);
    byte[] bytes = Arrays.copyOf(Strings.bytes(string), (int) length);
    for (int done = string.length(); done < bytes.length; done *= 2) {
      System.arraycopy(bytes, 0, bytes, done, Math.min(done, bytes.length - done));
    }
    return LuaString.valueUsing(bytes);
  }

  private LuaValue reverse(Parameters in) {
    LuaString string = in.string(1);
    return generate(string.length(), i -> string.luaByte(string.length() - 1 - i));
  }

  /** Maps the 26 letters of one case to the other. */
  private LuaValue shift(LuaString string, char from, char to) {
    return generate(
        string.length(),
        i -> {
          int c = string.luaByte(i);
          return c >= from && c < from + 26 ? c - from + to : c;
        });
  }

  private LuaValue generate(int length, IntUnaryOperator byteAt) {
    Output out = new Output(machine.budget(), length);
    for (int i = 0; i < length; i++) {
      machine.budget().visit(i);
      out.write(byteAt.applyAsInt(i));
    }
    return out.finish();
  }

  /** As in Redis, nothing can load the result. */
  private LuaValue dump(Parameters in) {
    if (!(in.function(1) instanceof LuaClosure closure)) {
      throw machine.error("unable to dump given function");
    }
    Output out = new Output(machine.budget());
    try {
      DumpState.dump(((Code) closure.p).compiled(), out, true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    machine.budget().step(out.size());
    return out.finish();
  }
}
