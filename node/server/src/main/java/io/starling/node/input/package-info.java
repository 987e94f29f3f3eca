/**
 * Opens the text files that users supply: compression, encodings and size limits.
 *
 * <p>Thread rule: calls block, and an open file belongs to one thread.
 */
@NullMarked
package io.starling.node.input;

import org.jspecify.annotations.NullMarked;
