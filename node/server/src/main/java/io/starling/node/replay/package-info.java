/**
 * The replay of a journal over the stores, and the notes beside the journal that it reads
 * (docs/design/storage-format.md). It opens no file, so the simulator runs it too.
 *
 * <p>Thread rule: a replay runs in the thread that starts the node. Notes are as thread-safe as the
 * metadata store that holds them.
 */
@NullMarked
package io.starling.node.replay;

import org.jspecify.annotations.NullMarked;
