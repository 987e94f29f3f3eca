package io.starling.node.lua.vm;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Prototype;

/** A compiled function. LuaJ runs {@link #code}, in which the hook replaces single instructions. */
public final class Code extends Prototype {
  private static final int CLOSURE_BYTES = 96;
  private static final int UPVALUE_BYTES = 64;

  /** The instructions as they were compiled. */
  final int[] original;

  /** The chunk's name in messages. */
  final String chunk;

  /** The outermost function of its chunk. */
  final Code top;

  /** The memory of the whole chunk, if a script has loaded it. */
  final long chunkBytes;

  private final Prototype compiled;

  Code(Prototype compiled, String chunk, long chunkBytes, @Nullable Code top) {
    this.top = top == null ? this : top;
    this.chunkBytes = chunkBytes;
    this.compiled = compiled;
    this.chunk = chunk;
    original = compiled.code;
    code = original.clone();
    k = compiled.k;
    p = new Prototype[compiled.p.length];
    for (int i = 0; i < p.length; i++) {
      p[i] = new Code(compiled.p[i], chunk, chunkBytes, this.top);
    }
    lineinfo = compiled.lineinfo;
    locvars = compiled.locvars;
    upvalues = compiled.upvalues;
    source = compiled.source;
    numparams = compiled.numparams;
    is_vararg = compiled.is_vararg;
    maxstacksize = compiled.maxstacksize;
  }

  long closureBytes() {
    return CLOSURE_BYTES + (long) UPVALUE_BYTES * upvalues.length;
  }

  /** The function without traces of its runs. */
  public Prototype compiled() {
    return compiled;
  }
}
