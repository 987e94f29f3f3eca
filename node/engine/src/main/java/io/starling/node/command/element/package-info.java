/**
 * What the commands on hashes, lists, sets and sorted sets share. All runs in the segment's event
 * loop.
 */
@NullMarked
package io.starling.node.command.element;

import org.jspecify.annotations.NullMarked;
