/** The weight that a node reports to load balancers. Pure, and safe on any thread. */
@NullMarked
package io.starling.node.weight;

import org.jspecify.annotations.NullMarked;
