/** The feature level of a node, which decides what it may store and send. Any thread. */
@NullMarked
package io.starling.node.level;

import org.jspecify.annotations.NullMarked;
