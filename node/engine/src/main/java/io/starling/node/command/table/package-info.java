/** The table of all commands. Immutable; any thread. */
@NullMarked
package io.starling.node.command.table;

import org.jspecify.annotations.NullMarked;
