/**
 * What is frequent in a stream that is much too long to be kept: a bounded number of candidates,
 * told from the rest by samples.
 *
 * <p>Thread rule: a sketch belongs to one event loop; what it tells are values. A core: it reads no
 * clock, and seconds pass when it is told so.
 */
@NullMarked
package io.starling.node.sketch;

import org.jspecify.annotations.NullMarked;
