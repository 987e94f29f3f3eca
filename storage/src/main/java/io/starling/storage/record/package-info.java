/**
 * Entries as bytes. A write is encoded once, and journal, peers, write buffer and map take the same
 * record (docs/design/request-path.md#records).
 *
 * <p>Thread rule: {@link io.starling.storage.record.EncodedEntries} may be handed to another
 * thread. The views are mutable and reused, and belong to one.
 */
@NullMarked
package io.starling.storage.record;

import org.jspecify.annotations.NullMarked;
