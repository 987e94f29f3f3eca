/** Runs transactions at the client's node, and finishes those whose driver is gone. */
@NullMarked
package io.starling.node.transaction.driver;

import org.jspecify.annotations.NullMarked;
