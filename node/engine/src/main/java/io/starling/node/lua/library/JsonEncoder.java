package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.ScriptError;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.HexFormat;
import java.util.Map;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** One call of cjson.encode. Unlike Jackson, it passes on bytes that are not UTF-8. */
final class JsonEncoder {
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";
  private static final String ESCAPES = "\"\\/bfnrt";

  private final Machine machine;
  private final Map<JsonOption, Integer> options;
  private final Output out;

  JsonEncoder(Machine machine, Map<JsonOption, Integer> options) {
    this.machine = machine;
    this.options = options;
    out = new Output(machine.budget());
  }

  LuaString encode(LuaValue value) {
    write(value, 1);
    return out.finish();
  }

  /** Recurses in one method, so that 1,000 levels fit on the stack. */
  private void write(LuaValue value, int depth) {
    machine.budget().step(3);
    if (!(value instanceof Table table)) {
      writeScalar(value);
      return;
    }
    int length = arrayLength(table, depth);
    machine.budget().step(6);
    machine.budget().descend(1);
    if (length > 0) {
      for (int i = 0; i < length; i++) {
        out.write(i == 0 ? '[' : ',');
        write(table.rawget(i + 1), depth + 1);
      }
      out.write(']');
    } else {
      out.write('{');
      int start = out.size();
      for (Varargs pair = table.next(LuaValue.NIL);
          !pair.arg1().isnil();
          pair = table.next(pair.arg1())) {
        writeKey(pair.arg1(), out.size() == start);
        write(pair.arg(2), depth + 1);
      }
      out.write('}');
    }
    machine.budget().ascend(1);
  }

  private int arrayLength(Table table, int depth) {
    if (depth > JsonOption.ENCODE_MAX_DEPTH.in(options)) {
      throw machine.error("Cannot serialise, excessive nesting (" + depth + ")");
    }
    TableShape shape = TableShape.of(table);
    long ratio = JsonOption.SPARSE_RATIO.in(options);
    if (ratio == 0
        || shape.arrayLength()
            <= Math.max(shape.count() * ratio, JsonOption.SPARSE_SAFE.in(options))) {
      return shape.arrayLength();
    }
    if (JsonOption.SPARSE_CONVERT.in(options) == JsonOption.OFF) {
      throw refusal(table, "excessively sparse array");
    }
    return -1;
  }

  private void writeKey(LuaValue key, boolean first) {
    if (!key.isstring()) {
      throw refusal(key, "table key must be a number or string");
    }
    if (!first) {
      out.write(',');
    }
    writeString(key instanceof LuaString string ? string : Strings.of(number(key)));
    out.write(':');
  }

  private void writeScalar(LuaValue value) {
    switch (value.type()) {
      case LuaValue.TSTRING -> writeString((LuaString) value);
      case LuaValue.TNUMBER -> out.append(number(value));
      case LuaValue.TBOOLEAN -> out.append(value.tojstring());
      case LuaValue.TNIL, LuaValue.TUSERDATA -> out.append("null");
      default -> throw refusal(value, "type not supported");
    }
  }

  private String number(LuaValue value) {
    int invalid = JsonOption.ENCODE_INVALID_NUMBERS.in(options);
    if (Double.isFinite(value.todouble()) || invalid == JsonOption.ON) {
      return machine
          .numbers()
          .general(value.todouble(), JsonOption.ENCODE_NUMBER_PRECISION.in(options));
    }
    if (invalid == JsonOption.OFF) {
      throw refusal(value, "must not be NaN or Inf");
    }
    return "null";
  }

  private void writeString(LuaString string) {
    out.write('"');
    int copied = 0;
    for (int i = 0; i < string.m_length; i++) {
      machine.budget().visit(i);
      int c = string.m_bytes[string.m_offset + i] & 0xff;
      if (c < ' ' || c == '"' || c == '\\' || c == '/' || c == 0x7f) {
        out.append(string, copied, i);
        writeEscape(c);
        copied = i + 1;
      }
    }
    out.append(string, copied, string.m_length);
    out.write('"');
  }

  private void writeEscape(int c) {
    machine.budget().step(2);
    int index = ESCAPED.indexOf(c);
    out.write('\\');
    if (index >= 0) {
      out.write(ESCAPES.charAt(index));
    } else {
      out.append("u" + HexFormat.of().toHexDigits((char) c));
    }
  }

  private ScriptError refusal(LuaValue value, String reason) {
    return machine.error("Cannot serialise " + value.typename() + ": " + reason);
  }
}
