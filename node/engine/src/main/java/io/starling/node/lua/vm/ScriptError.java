package io.starling.node.lua.vm;

import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaValue;

/** A Lua error: the only exception that pcall catches. */
public final class ScriptError extends LuaError {
  private static final long serialVersionUID = 1L;

  private final transient LuaValue value;
  private final String position;

  ScriptError(LuaValue value, String position) {
    super("Lua error");
    this.value = value;
    this.position = position;
    // LuaJ leaves an error alone if it has a traceback.
    traceback = "Lua error";
  }

  public LuaValue value() {
    return value;
  }

  /** Where it was raised, such as {@code @user_script:3}. */
  public String position() {
    return position;
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
