/**
 * Snapshots of the cluster as RDB records (docs/design/snapshots.md). A <em>part</em> is the
 * snapshot of one segment, and a <em>source</em> is a node that holds parts. Copies are read in
 * their event loops; encoding, files and waiting belong to threads of this package.
 */
@NullMarked
package io.starling.node.snapshot;

import org.jspecify.annotations.NullMarked;
