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
  private static final int CAPTURED_BYTES = 192;

  private final Machine machine;
  private final Body body;
  private final Varargs captured;

  public Builtin(Machine machine, Body body) {
    this(machine, body, NONE);
  }

  /**
   * @param captured the script's values that the body refers to
   */
  public Builtin(Machine machine, Body body, Varargs captured) {
    this.machine = machine;
    this.body = body;
    this.captured = captured;
    machine.budget().allocate(bytes());
  }

  private long bytes() {
    return BYTES + (long) CAPTURED_BYTES * captured.narg();
  }

  void addContentTo(LiveMemory live) {
    live.addBytes(bytes());
    live.add(captured);
  }

  @Override
  public Varargs invoke(Varargs arguments) {
    machine.budget().step(2);
    machine.builtins++;
    Machine.Kept kept = machine.kept;
    Varargs results = body.apply(new Parameters(machine, arguments));
    machine.kept = kept;
    machine.builtins--;
    return results;
  }
}
