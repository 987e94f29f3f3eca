/**
 * The segment store on Chronicle Map: file management, resizing and the record format. A store
 * belongs to one thread, as {@link io.starling.storage.segment.SegmentStore} describes.
 */
@NullMarked
package io.starling.storage.chronicle;

import org.jspecify.annotations.NullMarked;
