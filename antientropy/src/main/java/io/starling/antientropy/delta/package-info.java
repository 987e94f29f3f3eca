/**
 * A write as its differences from the entries that it replaces, for the way to a backup
 * (docs/design/replication.md#deltas). Numbers are varints:
 *
 * <pre>
 * delta  = count | an entry's head for each | an entry's pieces for each | sum of value hashes (8)
 * head   = key length | key | flags | deadline | value length | base
 * base   = 0, or the epoch plus 1 | sequence
 * piece  = length * 2 | bytes
 *        | length * 2 + 1 | index of an entry | offset in the value of its base
 * </pre>
 *
 * A <i>base</i> is what an entry's key held before the write. A piece may come from the base of
 * another entry, as when a page is split.
 *
 * <p>Thread rule: an encoder belongs to one loop.
 */
@NullMarked
package io.starling.antientropy.delta;

import org.jspecify.annotations.NullMarked;
