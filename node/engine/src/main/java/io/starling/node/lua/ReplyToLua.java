package io.starling.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.reply.Reply;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Table;
import java.util.List;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Converts the reply of a command for a script that has chosen RESP2 or RESP3. */
record ReplyToLua(Machine machine, boolean resp3) {
  LuaValue convert(Reply reply) {
    machine.budget().step(1);
    // Until the JVM has optimized it, the switch costs more than converting a string.
    return reply instanceof Reply.Bulk bulk ? machine.string(bulk.bytes()) : convertAny(reply);
  }

  private LuaValue convertAny(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> machine.string(bulk.bytes());
      case Reply.Number number -> LuaValue.valueOf((double) number.value());
      case Reply.Nil nil -> resp3 ? LuaValue.NIL : LuaValue.FALSE;
      case Reply.Status status ->
          wrap(ReplyFields.OK, machine.string(status.text().getBytes(UTF_8)));
      case Reply.Array array -> array(array.items());
      case Reply.Failure failure ->
          wrap(ReplyFields.ERR, machine.string(failure.line().getBytes(UTF_8)));
      case Reply.Pairs pairs -> resp3 ? map(pairs.keysAndValues()) : array(pairs.keysAndValues());
      case Reply.Scalar scalar -> resp3 ? scalar(scalar) : convert(scalar.basic());
      case Reply.Aggregate aggregate -> resp3 ? aggregate(aggregate) : convert(aggregate.basic());
    };
  }

  private LuaValue scalar(Reply.Scalar scalar) {
    LuaString text = machine.string(scalar.text());
    return switch (scalar.kind()) {
      case NIL_ARRAY -> LuaValue.NIL;
      case BOOLEAN -> LuaValue.valueOf(text.luaByte(0) == 't');
      case DOUBLE -> wrap(ReplyFields.DOUBLE, machine.toNumber(text));
      case BIG_NUMBER -> wrap(ReplyFields.BIG_NUMBER, text);
      case VERBATIM ->
          wrap(
              ReplyFields.VERBATIM_STRING,
              wrap(ReplyFields.FORMAT, machine.substring(text, 0, 3))
                  .define(ReplyFields.STRING, convert(scalar.basic())));
    };
  }

  private LuaValue aggregate(Reply.Aggregate aggregate) {
    return switch (aggregate.kind()) {
      case PUSH -> array(aggregate.items());
      case TUPLES -> convert(aggregate.nested());
      case NESTED_MAP -> map(aggregate.items());
      case SET -> {
        Table members = machine.table(0);
        aggregate.items().forEach(item -> members.rawset(convert(item), LuaValue.TRUE));
        yield wrap(ReplyFields.SET, members);
      }
    };
  }

  private Table array(List<Reply> items) {
    Table table = machine.table(items.size());
    for (int i = 0; i < items.size(); i++) {
      table.rawset(i + 1, convert(items.get(i)));
    }
    return table;
  }

  private Table map(List<Reply> halves) {
    Table table = machine.table(0);
    for (int i = 0; i < halves.size(); i += 2) {
      table.rawset(convert(halves.get(i)), convert(halves.get(i + 1)));
    }
    return wrap(ReplyFields.MAP, table);
  }

  private Table wrap(LuaString field, LuaValue value) {
    return machine.table(0).define(field, value);
  }
}
