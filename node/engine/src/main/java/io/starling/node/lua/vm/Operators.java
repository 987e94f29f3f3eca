package io.starling.node.lua.vm;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The coercions, metamethods and errors of Lua 5.1's operators (reference manual, section 2.8). */
public final class Operators {
  static final String READ_ONLY = "Attempt to modify a readonly table";
  private static final int CHAIN_MAX = 100;
  private static final int CALLBACK_LEVELS = 6;

  /** In the order of the opcodes from OP_ADD on. */
  private static final List<LuaString> ARITHMETIC_EVENTS =
      List.of(
          LuaValue.ADD,
          LuaValue.SUB,
          LuaValue.MUL,
          LuaValue.DIV,
          LuaValue.MOD,
          LuaValue.POW,
          LuaValue.UNM);

  private final Machine machine;

  Operators(Machine machine) {
    this.machine = machine;
  }

  static boolean isCallable(LuaValue value) {
    return value instanceof LuaFunction || value.metatag(LuaValue.CALL) instanceof LuaFunction;
  }

  /** Calls a value from Java. */
  public Varargs call(LuaValue callee, Varargs arguments) {
    return callFor(LuaValue.NIL, callee, arguments);
  }

  /**
   * @param subject stays alive during the call, as the callee and the arguments do
   */
  private Varargs callFor(LuaValue subject, LuaValue callee, Varargs arguments) {
    if (!isCallable(callee)) {
      throw typeError("call", callee, null);
    }
    machine.budget().descend(CALLBACK_LEVELS);
    Machine.Kept kept = machine.kept;
    machine.keep(LuaValue.varargsOf(subject, callee, arguments));
    Varargs results = callee.invoke(arguments);
    machine.kept = kept;
    machine.budget().ascend(CALLBACK_LEVELS);
    return results;
  }

  public LuaValue call(LuaValue callee, LuaValue first, LuaValue second) {
    return call(callee, LuaValue.varargsOf(first, second)).arg1();
  }

  LuaValue index(LuaValue start, LuaValue key) {
    LuaValue object = start;
    for (int i = 0; i < CHAIN_MAX; i++) {
      machine.budget().step(2);
      if (object instanceof LuaString) {
        object = machine.stringMetatable().rawget(LuaValue.INDEX);
      }
      LuaValue value = indexed(object).rawget(key);
      LuaValue handler = object.metatag(LuaValue.INDEX);
      if (!value.isnil() || handler.isnil()) {
        return value;
      }
      if (handler.isfunction()) {
        return callFor(start, handler, LuaValue.varargsOf(object, key)).arg1();
      }
      object = handler;
    }
    throw machine.error("loop in gettable");
  }

  void assign(Table start, LuaValue key, LuaValue value) {
    Table table = start;
    for (int i = 0; i < CHAIN_MAX; i++) {
      machine.budget().step(2);
      if (table.isFrozen()) {
        throw machine.error(READ_ONLY);
      }
      LuaValue handler = table.metatag(LuaValue.NEWINDEX);
      if (handler.isnil() || !table.rawget(key).isnil()) {
        table.rawset(key, value);
        return;
      }
      if (handler.isfunction()) {
        callFor(start, handler, LuaValue.varargsOf(table, key, value));
        return;
      }
      table = indexed(handler);
    }
    throw machine.error("loop in settable");
  }

  private Table indexed(LuaValue object) {
    if (object instanceof Table table) {
      return table;
    }
    throw typeError("index", object, null);
  }

  LuaValue arithmetic(int opcode, int leftOperand, int rightOperand) {
    machine.budget().step(3);
    Frame frame = machine.frame();
    LuaValue left = frame.operand(leftOperand);
    LuaValue right = frame.operand(rightOperand);
    LuaValue x = machine.toNumber(left);
    LuaValue y = machine.toNumber(right);
    if (!x.isnil() && !y.isnil()) {
      return switch (opcode) {
        case Lua.OP_ADD -> x.add(y);
        case Lua.OP_SUB -> x.sub(y);
        case Lua.OP_MUL -> x.mul(y);
        case Lua.OP_DIV -> x.div(y);
        case Lua.OP_MOD -> x.mod(y);
        case Lua.OP_POW -> x.pow(y);
        default -> x.neg();
      };
    }
    LuaValue handler = eitherHandler(left, right, ARITHMETIC_EVENTS.get(opcode - Lua.OP_ADD));
    if (handler.isnil()) {
      int culprit = x.isnil() ? leftOperand : rightOperand;
      throw typeError("perform arithmetic on", frame.operand(culprit), Variable.in(frame, culprit));
    }
    return call(handler, left, right);
  }

  /** Concatenates temporary registers from right to left, and overwrites them. */
  LuaValue concatenate(LuaValue[] registers, int first, int last) {
    int right = last;
    while (right > first) {
      int left = right - 1;
      if (registers[left].isstring() && registers[right].isstring()) {
        while (left > first && registers[left - 1].isstring()) {
          left--;
        }
        registers[left] = join(registers, left, right);
      } else {
        LuaValue handler = eitherHandler(registers[left], registers[right], LuaValue.CONCAT);
        if (handler.isnil()) {
          int culprit = registers[left].isstring() ? right : left;
          throw typeError("concatenate", registers[culprit], Variable.in(machine.frame(), culprit));
        }
        registers[left] = call(handler, registers[left], registers[right]);
      }
      right = left;
    }
    return registers[first];
  }

  private LuaString join(LuaValue[] registers, int first, int last) {
    machine.budget().step(3);
    long length = 0;
    for (int i = first; i <= last; i++) {
      registers[i] = machine.toText(registers[i]);
      length += registers[i].length();
    }
    Output joined = new Output(machine.budget(), length);
    for (int i = first; i <= last; i++) {
      joined.append((LuaString) registers[i]);
    }
    return joined.finish();
  }

  /** Strings are not interned, so comparing two costs their length. */
  public void chargeEquality(LuaValue left, LuaValue right) {
    if (left instanceof LuaString a && right instanceof LuaString b && a.m_length == b.m_length) {
      machine.budget().scan(a.m_length);
    }
  }

  boolean equalByHandler(LuaValue left, LuaValue right) {
    LuaValue handler = commonHandler(left, right, LuaValue.EQ);
    return !handler.isnil() && call(handler, left, right).toboolean();
  }

  public boolean less(LuaValue left, LuaValue right) {
    if (left instanceof LuaNumber && right instanceof LuaNumber) {
      return left.lt_b(right);
    }
    if (left instanceof LuaString a && right instanceof LuaString b) {
      machine.budget().scan(Math.min(a.m_length, b.m_length));
      return Strings.compare(a, b) < 0;
    }
    LuaValue handler = commonHandler(left, right, LuaValue.LT);
    if (handler.isnil()) {
      throw orderError(left, right);
    }
    return call(handler, left, right).toboolean();
  }

  boolean lessOrEqual(LuaValue a, LuaValue b) {
    if (a.type() != b.type()) {
      throw orderError(a, b);
    }
    LuaValue handler = commonHandler(a, b, LuaValue.LE);
    return handler.isnil() ? !less(b, a) : call(handler, a, b).toboolean();
  }

  private static LuaValue eitherHandler(LuaValue left, LuaValue right, LuaString event) {
    LuaValue handler = left.metatag(event);
    return handler.isnil() ? right.metatag(event) : handler;
  }

  private LuaValue commonHandler(LuaValue left, LuaValue right, LuaString event) {
    LuaValue handler = left.metatag(event);
    LuaValue other = right.metatag(event);
    chargeEquality(handler, other);
    return handler.raweq(other) ? handler : LuaValue.NIL;
  }

  private ScriptError orderError(LuaValue left, LuaValue right) {
    return operatorError(
        left.type() == right.type()
            ? "compare two " + left.typename() + " values"
            : "compare " + left.typename() + " with " + right.typename());
  }

  ScriptError typeError(String action, LuaValue value, @Nullable Variable variable) {
    String type = "a " + value.typename() + " value";
    return operatorError(
        action
            + " "
            + (variable == null
                ? type
                : variable.kind() + " '" + variable.name() + "' (" + type + ")"));
  }

  private ScriptError operatorError(String attempt) {
    return machine.raise(machine.where(0) + "attempt to " + attempt);
  }
}
