/**
 * Commands that treat a string as bits, the highest bit of each byte first. They run in the
 * segment's event loop.
 */
@NullMarked
package io.starling.node.command.bitmap;

import org.jspecify.annotations.NullMarked;
