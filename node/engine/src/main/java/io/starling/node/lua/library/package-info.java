/**
 * The libraries that Redis gives to scripts, except {@code redis}. LuaJ's own are not used: they
 * cannot be stopped, follow Lua 5.2, and format numbers wrongly. Each belongs to the thread of its
 * machine.
 */
@NullMarked
package io.starling.node.lua.library;

import org.jspecify.annotations.NullMarked;
