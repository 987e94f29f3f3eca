package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Table;
import java.util.Arrays;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code table}. */
final class TableLibrary {
  private final Machine machine;

  TableLibrary(Machine machine) {
    this.machine = machine;
  }

  Table table() {
    Table library = machine.table(0);
    library.function("insert", this::insert);
    library.function("remove", this::remove);
    library.function("concat", this::concat);
    library.function("sort", this::sort);
    library.function("getn", in -> in.table(1).len());
    library.function(
        "setn",
        in -> {
          throw machine.error("'setn' is obsolete");
        });
    library.function("maxn", TableLibrary::greatestKey);
    library.function("foreach", this::forEach);
    library.function("foreachi", this::forEachElement);
    return library;
  }

  private Varargs insert(Parameters in) {
    Table table = in.table(1);
    if (in.count() != 2 && in.count() != 3) {
      throw machine.error("wrong number of arguments to 'insert'");
    }
    int end = table.length() + 1;
    int position = in.count() == 2 ? end : in.integer(2);
    for (int i = end; i > position; i--) {
      machine.budget().step(i > 0 ? 1 : 4);
      table.rawset(i, table.rawget(i - 1));
    }
    table.rawset(position, in.get(in.count()));
    return LuaValue.NONE;
  }

  private Varargs remove(Parameters in) {
    Table table = in.table(1);
    int last = table.length();
    int position = in.integer(2, last);
    if (position < 1 || position > last) {
      return LuaValue.NONE;
    }
    LuaValue removed = table.rawget(position);
    machine.budget().step((last - position) / 2);
    for (int i = position; i < last; i++) {
      table.rawset(i, table.rawget(i + 1));
    }
    table.rawset(last, LuaValue.NIL);
    return removed;
  }

  private LuaValue concat(Parameters in) {
    LuaString separator = in.has(2) ? in.string(2) : LuaValue.EMPTYSTRING;
    Table table = in.table(1);
    int last = in.integer(4, table.length());
    Output out = new Output(machine.budget());
    for (long i = in.integer(3, 1); i <= last; i++) {
      machine.budget().step(2);
      LuaValue value = table.rawget((int) i);
      if (!value.isstring()) {
        throw machine.error(
            "invalid value (" + value.typename() + ") at index " + i + " in table for 'concat'");
      }
      out.append(machine.toText(value));
      out.unpinOthers();
      if (i < last) {
        out.append(separator);
      }
    }
    return out.finish();
  }

  /** A merge sort: Java's own needs a three-way comparison, and throws if it is inconsistent. */
  private Varargs sort(Parameters in) {
    Table table = in.table(1);
    LuaValue order = in.has(2) ? in.function(2) : LuaValue.NIL;
    int count = table.length();
    machine.budget().allocate(8L * count);
    LuaValue[] runs = new LuaValue[count];
    machine.keep(runs);
    for (int width = 1; width < count; width *= 2) {
      machine.budget().step(count);
      Arrays.setAll(runs, i -> table.rawget(i + 1));
      for (int start = 0; start + width < count; start += 2 * width) {
        int left = start;
        int middle = start + width;
        int right = middle;
        int end = Math.min(count, middle + width);
        for (int key = start + 1; left < middle; key++) {
          machine.budget().step(1);
          table.rawset(
              key,
              right < end && precedes(order, runs[right], runs[left])
                  ? runs[right++]
                  : runs[left++]);
        }
      }
    }
    return LuaValue.NONE;
  }

  private boolean precedes(LuaValue order, LuaValue a, LuaValue b) {
    return order.isnil()
        ? machine.operators().less(a, b)
        : machine.operators().call(order, a, b).toboolean();
  }

  private static LuaValue greatestKey(Parameters in) {
    double[] greatest = {0};
    in.table(1)
        .forEach((key, value) ->
            greatest[0] = Math.max(greatest[0], key instanceof LuaNumber ? key.todouble() : 0));
    return LuaValue.valueOf(greatest[0]);
  }

  private Varargs forEach(Parameters in) {
    Table table = in.table(1);
    LuaValue visitor = in.function(2);
    for (Varargs pair = table.next(LuaValue.NIL);
        !pair.arg1().isnil();
        pair = table.next(pair.arg1())) {
      LuaValue result = machine.operators().call(visitor, pair).arg1();
      if (!result.isnil()) {
        return result;
      }
    }
    return LuaValue.NONE;
  }

  private Varargs forEachElement(Parameters in) {
    Table table = in.table(1);
    LuaValue visitor = in.function(2);
    int count = table.length();
    for (int i = 1; i <= count; i++) {
      LuaValue result = machine.operators().call(visitor, LuaValue.valueOf(i), table.rawget(i));
      if (!result.isnil()) {
        return result;
      }
    }
    return LuaValue.NONE;
  }
}
