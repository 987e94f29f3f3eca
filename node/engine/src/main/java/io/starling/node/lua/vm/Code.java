package io.starling.node.lua.vm;

import org.luaj.vm2.Prototype;

/** A compiled function. LuaJ runs {@link #code}, in which the hook replaces single instructions. */
public final class Code extends Prototype {
  /** The instructions as they were compiled. */
  final int[] original;

  /** The chunk's name in messages. */
  final String chunk;

  private final Prototype compiled;

  Code(Prototype compiled, String chunk) {
    this.compiled = compiled;
    this.chunk = chunk;
    original = compiled.code;
    code = original.clone();
    k = compiled.k;
    p = new Prototype[compiled.p.length];
    for (int i = 0; i < p.length; i++) {
      p[i] = new Code(compiled.p[i], chunk);
    }
    lineinfo = compiled.lineinfo;
    locvars = compiled.locvars;
    upvalues = compiled.upvalues;
    source = compiled.source;
    numparams = compiled.numparams;
    is_vararg = compiled.is_vararg;
    maxstacksize = compiled.maxstacksize;
  }

  /** The function without traces of its runs. */
  public Prototype compiled() {
    return compiled;
  }
}
