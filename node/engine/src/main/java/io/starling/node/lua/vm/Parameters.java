package io.starling.node.lua.vm;

import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The arguments of a builtin, numbered from 1, with Lua's coercions and errors. */
public record Parameters(Machine machine, Varargs values) {
  public int count() {
    return values.narg();
  }

  /** Nil if it is absent. */
  public LuaValue get(int index) {
    return values.arg(index);
  }

  public boolean has(int index) {
    return !get(index).isnil();
  }

  public LuaValue any(int index) {
    check(index <= count(), index, "value expected");
    return get(index);
  }

  public double number(int index) {
    LuaValue number = machine.toNumber(get(index));
    if (number.isnil()) {
      throw expected(index, "number");
    }
    return number.todouble();
  }

  /** Truncated, and limited to the range of an int. */
  public int integer(int index) {
    return (int) number(index);
  }

  public int integer(int index, int otherwise) {
    return has(index) ? integer(index) : otherwise;
  }

  public LuaString string(int index) {
    if (!get(index).isstring()) {
      throw expected(index, "string");
    }
    return machine.toText(get(index));
  }

  public Table table(int index) {
    if (get(index) instanceof Table table) {
      return table;
    }
    throw expected(index, "table");
  }

  public LuaValue function(int index) {
    if (!get(index).isfunction()) {
      throw expected(index, "function");
    }
    return get(index);
  }

  public void check(boolean valid, int index, String problem) {
    if (!valid) {
      throw bad(index, problem);
    }
  }

  public ScriptError bad(int index, String problem) {
    Variable callee = machine.callee();
    int shown = callee != null && callee.kind().equals("method") ? index - 1 : index;
    return machine.error(
        "bad argument #"
            + shown
            + " to '"
            + (callee == null ? "?" : callee.name())
            + "' ("
            + problem
            + ")");
  }

  private ScriptError expected(int index, String type) {
    return bad(
        index, type + " expected, got " + (index > count() ? "no value" : get(index).typename()));
  }
}
