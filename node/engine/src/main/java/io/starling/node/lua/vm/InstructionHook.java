package io.starling.node.lua.vm;

import java.util.Arrays;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.DebugLib;

/**
 * Sees every instruction before LuaJ executes it, and charges for it.
 *
 * <p>LuaJ fetches an instruction only after the hook has returned. Where it would allocate without
 * limit or differ from Lua 5.1, the hook gets the result from {@link Operators} and leaves a jump
 * in the instruction's place. The choice is made anew on each execution.
 */
final class InstructionHook extends DebugLib {
  private static final int PROCEED = Lua.OP_JMP | (Lua.MAXARG_sBx << Lua.POS_Bx);
  private static final int SKIP_NEXT = Lua.OP_JMP | ((Lua.MAXARG_sBx + 1) << Lua.POS_Bx);
  private static final int CALL_LEVELS = 4;

  /** The memory of a longer list of values is paid for, which only a worker does. */
  private static final int UNPAID_VALUES_MAX = 2 * Machine.VALUES_MAX;

  private final Machine machine;
  private final Budget budget;
  private final Operators operators;

  InstructionHook(Machine machine) {
    this.machine = machine;
    this.budget = machine.budget();
    this.operators = machine.operators();
  }

  @Override
  public void onCall(LuaClosure closure, Varargs varargs, LuaValue[] registers) {
    budget.step(2 + registers.length / 8);
    budget.descend(CALL_LEVELS);
    machine.push(closure, varargs, registers);
  }

  @Override
  public void onReturn() {
    budget.ascend(CALL_LEVELS);
    machine.pop();
  }

  @Override
  public String traceback(int level) {
    return "";
  }

  @Override
  public void onInstruction(int pc, Varargs results, int top) {
    Frame frame = machine.frame();
    frame.pc = pc;
    frame.results = results;
    budget.pinnedBytes = frame.pinnedBytes;
    budget.step(2);
    frame.code.code[pc] = prepare(frame, frame.code.original[pc], results, top);
  }

  /** Returns the instruction that LuaJ is to execute. */
  private int prepare(Frame frame, int instruction, Varargs results, int top) {
    return switch (Lua.GET_OPCODE(instruction)) {
      case Lua.OP_GETTABLE, Lua.OP_SELF, Lua.OP_GETTABUP -> read(frame, instruction);
      case Lua.OP_SETTABLE, Lua.OP_SETTABUP -> write(frame, instruction);
      case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW, Lua.OP_UNM ->
          arithmetic(frame, instruction);
      case Lua.OP_EQ, Lua.OP_LT, Lua.OP_LE -> comparison(frame, instruction);
      case Lua.OP_CALL, Lua.OP_TAILCALL, Lua.OP_TFORCALL ->
          invocation(frame, instruction, results, top);
      case Lua.OP_NEWTABLE -> result(frame, instruction, machine.table(0));
      case Lua.OP_CONCAT ->
          result(
              frame,
              instruction,
              operators.concatenate(
                  frame.registers, Lua.GETARG_B(instruction), Lua.GETARG_C(instruction)));
      case Lua.OP_LEN,
          Lua.OP_FORPREP,
          Lua.OP_CLOSURE,
          Lua.OP_SETLIST,
          Lua.OP_RETURN,
          Lua.OP_VARARG,
          Lua.OP_LOADNIL,
          Lua.OP_JMP -> {
        check(frame, instruction, results);
        yield instruction;
      }
      default -> instruction;
    };
  }

  private void check(Frame frame, int instruction, Varargs results) {
    int a = Lua.GETARG_A(instruction);
    int b = Lua.GETARG_B(instruction);
    switch (Lua.GET_OPCODE(instruction)) {
      case Lua.OP_LEN -> {
        if (!(frame.registers[b] instanceof Table || frame.registers[b] instanceof LuaString)) {
          throw operators.typeError("get length of", frame.registers[b], Variable.in(frame, b));
        }
      }
      case Lua.OP_FORPREP -> {
        loopNumber(frame, a, "initial value");
        loopNumber(frame, a + 1, "limit");
        loopNumber(frame, a + 2, "step");
      }
      case Lua.OP_CLOSURE -> {
        Code code = (Code) frame.code.p[Lua.GETARG_Bx(instruction)];
        budget.allocate(code.closureBytes());
        budget.scan((long) code.upvalues.length * frame.registers.length);
      }
      case Lua.OP_SETLIST -> fill(frame, instruction, results);
      case Lua.OP_RETURN -> pass(b == 0 ? results.narg() : 0);
      case Lua.OP_JMP -> budget.scan(a > 0 ? frame.registers.length : 0);
      default -> pass(b);
    }
  }

  /** Sizes <code>{f()}</code> for all results, as Lua does, so that its length includes nils. */
  private void fill(Frame frame, int instruction, Varargs results) {
    int batch = Lua.GETARG_C(instruction);
    if (Lua.GETARG_B(instruction) == 0 && batch > 0) {
      int table = Lua.GETARG_A(instruction);
      int fixed = Lua.GETARG_A(frame.code.original[frame.pc - 1]) - table - 1;
      pass(results.narg());
      frame.registers[table].presize((batch - 1) * Lua.LFIELDS_PER_FLUSH + fixed + results.narg());
    }
  }

  /** Pays for a list of values, to which each running function may have added a link. */
  private void pass(int values) {
    if (values > UNPAID_VALUES_MAX) {
      budget.requireLarge(Budget.STACK_OVERFLOW);
      budget.allocate((long) values * Table.ELEMENT_BYTES);
    }
    budget.step((long) values * (1 + Math.min(values, budget.levels()) / 16));
  }

  private void loopNumber(Frame frame, int register, String role) {
    frame.registers[register] = machine.toNumber(frame.registers[register]);
    if (frame.registers[register].isnil()) {
      throw machine.error("'for' " + role + " must be a number");
    }
  }

  private int read(Frame frame, int instruction) {
    int opcode = Lua.GET_OPCODE(instruction);
    int b = Lua.GETARG_B(instruction);
    boolean upvalue = opcode == Lua.OP_GETTABUP;
    LuaValue object = upvalue ? frame.upvalues[b].getValue() : frame.registers[b];
    if (object instanceof Table) {
      return instruction;
    }
    if (!(object instanceof LuaString)) {
      throw operators.typeError(
          "index", object, upvalue ? Variable.upvalue(frame, b) : Variable.in(frame, b));
    }
    // LuaJ's metatable for strings is static, and so cannot hold this machine's library.
    LuaValue value = operators.index(object, frame.operand(Lua.GETARG_C(instruction)));
    if (opcode == Lua.OP_SELF) {
      frame.registers[Lua.GETARG_A(instruction) + 1] = object;
    }
    return result(frame, instruction, value);
  }

  private int write(Frame frame, int instruction) {
    int a = Lua.GETARG_A(instruction);
    boolean upvalue = Lua.GET_OPCODE(instruction) == Lua.OP_SETTABUP;
    LuaValue object = upvalue ? frame.upvalues[a].getValue() : frame.registers[a];
    if (object instanceof Table) {
      return instruction;
    }
    throw operators.typeError(
        "index", object, upvalue ? Variable.upvalue(frame, a) : Variable.in(frame, a));
  }

  private int arithmetic(Frame frame, int instruction) {
    int opcode = Lua.GET_OPCODE(instruction);
    int left = Lua.GETARG_B(instruction);
    int right = opcode == Lua.OP_UNM ? left : Lua.GETARG_C(instruction);
    return opcode != Lua.OP_POW
            && frame.operand(left) instanceof LuaNumber
            && frame.operand(right) instanceof LuaNumber
        ? instruction
        : result(frame, instruction, operators.arithmetic(opcode, left, right));
  }

  private int comparison(Frame frame, int instruction) {
    int opcode = Lua.GET_OPCODE(instruction);
    LuaValue left = frame.operand(Lua.GETARG_B(instruction));
    LuaValue right = frame.operand(Lua.GETARG_C(instruction));
    if (opcode == Lua.OP_EQ) {
      operators.chargeEquality(left, right);
      return instruction;
    }
    if (left instanceof LuaNumber && right instanceof LuaNumber) {
      return instruction;
    }
    boolean holds =
        opcode == Lua.OP_LT ? operators.less(left, right) : operators.lessOrEqual(left, right);
    return holds == (Lua.GETARG_A(instruction) != 0) ? PROCEED : SKIP_NEXT;
  }

  private int invocation(Frame frame, int instruction, Varargs results, int top) {
    int opcode = Lua.GET_OPCODE(instruction);
    int a = Lua.GETARG_A(instruction);
    LuaValue callee = frame.registers[a];
    if (!Operators.isCallable(callee)) {
      throw operators.typeError(
          "call", callee, opcode == Lua.OP_TFORCALL ? null : Variable.in(frame, a));
    }
    int values = opcode != Lua.OP_TFORCALL && Lua.GETARG_B(instruction) == 0 ? results.narg() : 0;
    pass(values + Lua.GETARG_C(instruction) / 4);
    if (opcode != Lua.OP_TAILCALL) {
      return instruction;
    }
    if (callee instanceof LuaClosure closure) {
      int count = Lua.GETARG_B(instruction) == 0 ? top - a - 1 : Lua.GETARG_B(instruction) - 1;
      LuaValue[] arguments = Arrays.copyOfRange(frame.registers, a + 1, a + 1 + count);
      for (int i = 0; i < values; i++) {
        arguments[count - values + i] = results.arg(i + 1);
      }
      frame.registers[a] = new TailCall(machine, closure, LuaValue.varargsOf(arguments));
      return (instruction & Lua.MASK_NOT_B) | (1 << Lua.POS_B);
    }
    // A builtin needs its caller's frame for the position of an error. A RETURN always follows.
    return (instruction & Lua.MASK_NOT_OP & Lua.MASK_NOT_C) | Lua.OP_CALL;
  }

  private static int result(Frame frame, int instruction, LuaValue value) {
    frame.registers[Lua.GETARG_A(instruction)] = value;
    return PROCEED;
  }
}
