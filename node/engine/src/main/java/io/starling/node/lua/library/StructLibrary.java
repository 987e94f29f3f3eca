package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Table;
import java.util.ArrayList;
import java.util.List;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code struct}: converts between values and binary records. */
final class StructLibrary {
  private final Machine machine;

  StructLibrary(Machine machine) {
    this.machine = machine;
  }

  Table table() {
    Table library = machine.table(0);
    library.function("pack", this::pack);
    library.function("unpack", this::unpack);
    library.function("size", StructLibrary::size);
    return library;
  }

  private LuaValue pack(Parameters in) {
    StructFormat field = new StructFormat(in);
    Output out = new Output(machine.budget());
    int argument = 2;
    while (field.next()) {
      for (int i = field.padding(out.size()); i > 0; i--) {
        out.write(0);
      }
      switch (field.kind()) {
        case 'x' -> out.write(0);
        case 's' -> {
          out.append(in.string(argument++));
          out.write(0);
        }
        case 'c' -> {
          LuaString string = in.string(argument++);
          in.check(string.length() >= field.size(), argument, "string too short");
          out.append(string, 0, field.size() == 0 ? string.length() : field.size());
        }
        default -> writeNumber(field, in.number(argument++), out);
      }
    }
    return out.finish();
  }

  private static void writeNumber(StructFormat field, double value, Output out) {
    long bits =
        switch (field.kind()) {
          case 'f' -> Float.floatToRawIntBits((float) value);
          case 'd' -> Double.doubleToRawLongBits(value);
          default -> Numbers.bits(value);
        };
    for (int i = 0; i < field.size(); i++) {
      out.write(field.shift(i) < Long.SIZE ? (int) (bits >>> field.shift(i)) : 0);
    }
  }

  private Varargs unpack(Parameters in) {
    StructFormat field = new StructFormat(in);
    LuaString data = in.string(2);
    in.check(in.integer(3, 1) > 0, 3, "offset must be 1 or greater");
    int at = in.integer(3, 1) - 1;
    List<LuaValue> values = new ArrayList<>();
    while (field.next()) {
      int size = field.kind() == 'c' && field.size() == 0 ? takeSize(values) : field.size();
      in.check(
          size >= 0 && (long) at + field.padding(at) + size <= data.length(),
          2,
          "data string too short");
      at += field.padding(at);
      switch (field.kind()) {
        case 'x' -> {}
        case 'c' -> values.add(machine.substring(data, at, at + size));
        case 's' -> {
          values.add(readTerminated(data, at));
          size = values.getLast().length() + 1;
        }
        default -> values.add(LuaValue.valueOf(readNumber(field, data, at)));
      }
      at += size;
      if (values.size() >= Machine.VALUES_MAX) {
        throw machine.error("stack overflow (too many results)");
      }
    }
    return LuaValue.varargsOf(values.toArray(LuaValue[]::new), LuaValue.valueOf(at + 1));
  }

  private int takeSize(List<LuaValue> values) {
    LuaValue size = values.isEmpty() ? LuaValue.NIL : machine.toNumber(values.removeLast());
    if (size.isnil()) {
      throw machine.error("format 'c0' needs a previous size");
    }
    return (int) size.todouble();
  }

  private LuaString readTerminated(LuaString data, int at) {
    int end = data.indexOf((byte) 0, at);
    machine.budget().scan((end < 0 ? data.length() : end) - at);
    if (end < 0) {
      throw machine.error("unfinished string in data");
    }
    return machine.substring(data, at, end);
  }

  private static double readNumber(StructFormat field, LuaString data, int at) {
    long bits = 0;
    for (int i = 0; i < field.size(); i++) {
      bits |= field.shift(i) < Long.SIZE ? (long) data.luaByte(at + i) << field.shift(i) : 0;
    }
    int spare = Math.max(0, Long.SIZE - Byte.SIZE * field.size());
    return switch (field.kind()) {
      case 'f' -> Float.intBitsToFloat((int) bits);
      case 'd' -> Double.longBitsToDouble(bits);
      case 'b', 'h', 'i', 'l' -> (double) ((bits << spare) >> spare);
      default -> Numbers.unsigned(bits);
    };
  }

  private static LuaValue size(Parameters in) {
    StructFormat field = new StructFormat(in);
    long size = 0;
    while (field.next()) {
      in.check(field.kind() != 's', 1, "option 's' has no fixed size");
      in.check(field.kind() != 'c' || field.size() > 0, 1, "option 'c0' has no fixed size");
      size += field.padding(size) + field.size();
    }
    return LuaValue.valueOf((double) size);
  }
}
