/**
 * Keeps changes out of the mapped stores until their journal records are on disk, and until many
 * can be written together (docs/design/write-buffers.md). Everything here belongs to one event
 * loop.
 */
@NullMarked
package io.starling.storage.buffer;

import org.jspecify.annotations.NullMarked;
