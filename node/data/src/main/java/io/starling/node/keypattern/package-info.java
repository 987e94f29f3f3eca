/**
 * Key patterns such as {@code tenant:<tenant>:*}. A placeholder names a <i>dimension</i>, and the
 * part of a key that it matches is a <i>value</i> of that dimension. All types are immutable.
 */
@NullMarked
package io.starling.node.keypattern;

import org.jspecify.annotations.NullMarked;
