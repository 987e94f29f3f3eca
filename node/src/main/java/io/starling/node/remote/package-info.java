/** The blocking RESP client of the command-line tools, and its reconnecting form. */
@NullMarked
package io.starling.node.remote;

import org.jspecify.annotations.NullMarked;
