/** Formats tables and quantities for terminals. */
@NullMarked
package io.starling.node.text;

import org.jspecify.annotations.NullMarked;
