/**
 * Puts LuaJ's compiler and interpreter on a budget, and corrects them where they differ from Lua
 * 5.1. A Java string here holds one byte in each character. A machine and its values belong to one
 * thread.
 */
@NullMarked
package io.starling.node.lua.vm;

import org.jspecify.annotations.NullMarked;
