/** The blocking RESP client of the commands that move data into or out of a cluster. */
@NullMarked
package io.starling.node.remote;

import org.jspecify.annotations.NullMarked;
