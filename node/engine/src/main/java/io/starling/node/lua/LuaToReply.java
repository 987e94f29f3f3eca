package io.starling.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.engine.ScriptMeter;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Converts the result of one script. It ignores metatables, so no Lua code runs. */
final class LuaToReply {
  /** Replies are converted, measured and written recursively. */
  private static final int DEPTH_MAX = 100;

  private static final int LINE_BYTES_MAX = 16 << 10;
  private static final int ITEM_BYTES = 16;

  /** On an event loop: one string travels between nodes in one message. */
  private static final int BYTES_MAX = 10 << 20;

  private static final Reply TOO_DEEP = Reply.failure(ErrorCode.ERR, "reached lua stack limit");

  private final Machine machine;
  private final ScriptMeter meter;
  private final boolean resp3;
  private long bytes;

  LuaToReply(Machine machine, ScriptMeter meter, boolean resp3) {
    this.machine = machine;
    this.meter = meter;
    this.resp3 = resp3;
  }

  /** A string as the one line of a status or error. */
  static String line(LuaString text) {
    return CommandErrors.echo(
        Arrays.copyOfRange(
            text.m_bytes, text.m_offset, text.m_offset + Math.min(text.m_length, LINE_BYTES_MAX)),
        LINE_BYTES_MAX);
  }

  Reply convert(LuaValue value) {
    return convert(value, 0);
  }

  private Reply convert(LuaValue value, int depth) {
    count(ITEM_BYTES);
    return switch (value.type()) {
      case LuaValue.TSTRING -> new Reply.Bulk(Strings.bytes(counted((LuaString) value)));
      case LuaValue.TNUMBER -> Reply.number(Numbers.truncate(value.todouble()));
      case LuaValue.TBOOLEAN -> truth(value.toboolean());
      case LuaValue.TTABLE -> depth == DEPTH_MAX ? TOO_DEEP : table((Table) value, depth + 1);
      default -> Reply.NIL;
    };
  }

  private Reply truth(boolean value) {
    if (resp3) {
      return scalar(Reply.Scalar.Kind.BOOLEAN, value ? "t" : "f");
    }
    return value ? Reply.number(1) : Reply.NIL;
  }

  private Reply table(Table table, int depth) {
    count(ITEM_BYTES);
    Reply single = single(table);
    if (single != null) {
      return single;
    }
    ReplyBuffer items = new ReplyBuffer();
    if (table.rawget(ReplyFields.MAP) instanceof Table map) {
      map.forEach((key, value) -> {
        items.add(convert(key, depth));
        items.add(convert(value, depth));
      });
      return new Reply.Pairs(items.toList());
    }
    if (table.rawget(ReplyFields.SET) instanceof Table set) {
      set.forEach((key, value) -> items.add(convert(key, depth)));
      return new Reply.Aggregate(Reply.Aggregate.Kind.SET, items.toList());
    }
    for (int i = 1; !table.rawget(i).isnil(); i++) {
      items.add(convert(table.rawget(i), depth));
    }
    return new Reply.Array(items.toList());
  }

  private @Nullable Reply single(Table table) {
    if (table.rawget(ReplyFields.ERR) instanceof LuaString text) {
      return Reply.failure(ErrorCode.CUSTOM, line(counted(text)));
    }
    if (table.rawget(ReplyFields.OK) instanceof LuaString text) {
      return new Reply.Status(line(counted(text)));
    }
    if (table.rawget(ReplyFields.DOUBLE) instanceof LuaNumber number) {
      return scalar(
          Reply.Scalar.Kind.DOUBLE,
          machine.numbers().general(number.todouble(), Numbers.DIGITS_EXACT));
    }
    if (table.rawget(ReplyFields.BIG_NUMBER) instanceof LuaString digits) {
      return scalar(
          Reply.Scalar.Kind.BIG_NUMBER,
          Strings.text(counted(digits)).replace('\r', ' ').replace('\n', ' '));
    }
    if (table.rawget(ReplyFields.VERBATIM_STRING) instanceof Table verbatim
        && verbatim.rawget(ReplyFields.FORMAT) instanceof LuaString format
        && verbatim.rawget(ReplyFields.STRING) instanceof LuaString text) {
      return scalar(
          Reply.Scalar.Kind.VERBATIM,
          (Strings.excerpt(format) + "   ").substring(0, 3) + ":" + Strings.text(counted(text)));
    }
    return null;
  }

  private static Reply scalar(Reply.Scalar.Kind kind, String text) {
    return new Reply.Scalar(kind, text.getBytes(ISO_8859_1));
  }

  private LuaString counted(LuaString text) {
    count(text.length());
    return text;
  }

  /** A table can refer to one value many times, so a reply may be far larger than the result. */
  private void count(int more) {
    machine.budget().step(2 + more / 16);
    bytes += more;
    if (meter.isLarge()) {
      meter.checkReply(bytes);
      machine.budget().cover(bytes);
    } else if (bytes > BYTES_MAX) {
      throw meter.tooLarge(
          "the script's reply would have more than " + BYTES_MAX + " bytes; nothing was changed");
    }
  }
}
