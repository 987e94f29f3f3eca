/** The rows of the scripting commands, and their evaluation in the loop of a segment's primary. */
@NullMarked
package io.starling.node.command.script;

import org.jspecify.annotations.NullMarked;
