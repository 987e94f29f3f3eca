package io.starling.node.lua.vm;

import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.Varargs;

/**
 * Takes the place of a function that is called in tail position, with a copy of the arguments.
 * LuaJ's own list of them would keep the caller's registers alive, out of sight of {@link
 * LiveMemory}, and grow by a link with each call.
 */
final class TailCall extends LuaFunction {
  private final Machine machine;
  private final LuaClosure callee;
  private final Varargs arguments;

  TailCall(Machine machine, LuaClosure callee, Varargs arguments) {
    this.machine = machine;
    this.callee = callee;
    this.arguments = arguments;
  }

  @Override
  public Varargs onInvoke(Varargs none) {
    machine.tailArguments = arguments;
    return callee.onInvoke(arguments);
  }
}
