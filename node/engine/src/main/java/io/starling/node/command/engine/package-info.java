/** The port to a script engine. An engine and its programs belong to one thread. */
@NullMarked
package io.starling.node.command.engine;

import org.jspecify.annotations.NullMarked;
