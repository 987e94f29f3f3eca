/** Immutable replies and error codes of Redis commands. */
@NullMarked
package io.starling.node.command.reply;

import org.jspecify.annotations.NullMarked;
