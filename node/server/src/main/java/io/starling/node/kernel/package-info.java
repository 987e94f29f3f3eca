/** The kernel's files under /proc and /sys, and the memory limit that they state. Any thread. */
@NullMarked
package io.starling.node.kernel;

import org.jspecify.annotations.NullMarked;
