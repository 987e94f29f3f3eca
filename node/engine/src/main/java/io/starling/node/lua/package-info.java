/**
 * The Lua engine: the globals of scripts, the {@code redis} table, and the conversion of replies
 * (docs/design/scripting.md). An engine belongs to one thread.
 */
@NullMarked
package io.starling.node.lua;

import org.jspecify.annotations.NullMarked;
