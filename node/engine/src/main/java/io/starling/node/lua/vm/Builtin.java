package io.starling.node.lua.vm;

import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.VarArgFunction;

/** A function written in Java. Its body pays for all that takes more than constant time. */
public final class Builtin extends VarArgFunction {
  /** Computes the results. */
  @FunctionalInterface
  public interface Body {
    Varargs apply(Parameters parameters);
  }

  private static final int BYTES = 128;

  private final Machine machine;
  private final Body body;

  public Builtin(Machine machine, Body body) {
    this.machine = machine;
    this.body = body;
    machine.budget().allocate(BYTES);
  }

  @Override
  public Varargs invoke(Varargs arguments) {
    machine.budget().step(2);
    machine.builtins++;
    Varargs results = body.apply(new Parameters(machine, arguments));
    machine.builtins--;
    return results;
  }
}
